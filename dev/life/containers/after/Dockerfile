FROM node:20 AS app
WORKDIR /app
COPY . .

FROM app AS shell-form
CMD exec node app.js

FROM app AS script
CMD ["sh", "start.sh"]

FROM app AS npm
CMD ["npm", "start"]

FROM app AS unprivileged
RUN mkdir uploads && chown 1000 uploads
USER 1000
