services:
  stock:
    build: stock
    environment:
      SPRING_DATA_REDIS_HOST: redis
  redis:
    image: redis:7.0
    command: redis-server --maxmemory 1gb --maxmemory-policy volatile-lru
