# A web application with HTTPS, and a PostgreSQL database that is backed up every hour.
services:
  web:
    image: "${IMAGE:-nginx:alpine}"
    environment:                             # rename these to what your application reads
      DB_HOST: db
      DB_NAME: postgres
      DB_USER: postgres
      DB_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    depends_on:
      db: {condition: service_healthy}
    deploy:
      update_config: {order: start-first, failure_action: rollback}
      rollback_config: {order: start-first}
      labels:
        muster.route: "${DOMAIN:?set it to the application's host name},port=${PORT:-80}"
  db:
    image: postgres:15-alpine
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password   # read only once, when the database is created
    secrets: [db_password]
    volumes: [db:/var/lib/postgresql/data]
    shm_size: 256m
    stop_grace_period: 1m
    healthcheck:
      test: pg_isready -h 127.0.0.1          # while the image creates the database, only its socket answers
      interval: 10s
      start_period: 10m
      start_interval: 2s
secrets:
  db_password: {external: true}
volumes:
  db:
    labels:
      muster.backup: "@hourly"
