FROM debian:12-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends gunicorn python3-psycopg2 curl \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /srv
COPY app.py .
USER www-data
CMD ["gunicorn", "--bind", ":8000", "--threads", "8", "app:serve"]
