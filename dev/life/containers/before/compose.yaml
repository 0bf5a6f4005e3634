services:
  shell-form: {build: {context: ., target: shell-form}, restart: always}
  script: {build: {context: ., target: script}, restart: always}
  script-with-init: {build: {context: ., target: script}, restart: always, init: true}
  npm: {build: {context: ., target: npm}, restart: always}
  bash:
    build: {context: ., target: app}
    restart: always
    command: [bash, -c, cd /app && node app.js]
  busybox:
    image: busybox
    restart: always
    command: [sh, -c, "cd / && sh -c 'trap \"echo drained; exit\" TERM; sleep 1000 & wait'"]
  notes:
    build: {context: ., target: app}
    restart: always
    command: [node, app.js]
    environment: {DB_FILE: ./store/notes.sqlite}
    volumes: ["notes:/store"]
  edge:
    image: nginx:1.22
    restart: always
    volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [notes]
  db:
    image: postgres:15
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["./seed.sql:/docker-entrypoint-initdb.d/seed.sql:ro"]
  migrating:
    image: python:3.11
    command: [sh, -c, python /manage.py migrate && exec sleep 1000]
    volumes: ["./manage.py:/manage.py:ro"]
    depends_on: [db]
  release:
    build: {context: ., target: app}
    restart: always
    command: [node, app.js]
    volumes: ["release:/app"]
  unprivileged:
    build: {context: ., target: unprivileged}
    restart: always
    command: [node, app.js]
    volumes: ["uploads:/app/uploads"]
volumes:
  notes:
  release:
  uploads:
