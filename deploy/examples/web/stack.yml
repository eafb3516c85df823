# A web application at https://$DOMAIN, with a PostgreSQL database that is backed up every hour.
services:
  web:
    image: notes:1
    build: .
    secrets: [db_password]
    depends_on:
      db: {condition: service_healthy}
    pre_start:
      - command: python3 app.py              # migrates the database, once for each version
    healthcheck:
      test: curl -fsS http://127.0.0.1:8000/health
      interval: 10s
      start_period: 1m
      start_interval: 2s
    deploy:
      replicas: 2
      update_config: {order: start-first, failure_action: rollback}
      rollback_config: {order: start-first}
      labels:
        muster.route: ${DOMAIN:?set it to the application's host name},port=8000
  db:
    image: postgres:15-alpine
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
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
    labels: {muster.backup: "@hourly"}
