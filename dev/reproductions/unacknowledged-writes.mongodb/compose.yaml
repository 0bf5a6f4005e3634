services:
  orders:
    build: orders
  mongo-1:
    image: mongo:8.0
    command: mongod --replSet rs0
    volumes: ["mongo-1:/data/db"]
  mongo-2:
    image: mongo:8.0
    command: mongod --replSet rs0
    volumes: ["mongo-2:/data/db"]
  mongo-3:
    image: mongo:8.0
    command: mongod --replSet rs0
    volumes: ["mongo-3:/data/db"]
volumes:
  mongo-1:
  mongo-2:
  mongo-3:
