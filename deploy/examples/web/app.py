"""Stands for your application: POST / stores a note, and GET / lists the notes. Run as a program, it migrates."""

from contextlib import closing
from pathlib import Path

import psycopg2

PASSWORD = Path("/run/secrets/db_password").read_text().rstrip("\n")


def query(sql, *values):
    with closing(psycopg2.connect(host="db", user="postgres", password=PASSWORD, connect_timeout=5)) as connection:
        with connection, connection.cursor() as cursor:
            cursor.execute(sql, values)
            return cursor.fetchall() if cursor.description else []


def serve(request, respond):
    if request["PATH_INFO"] == "/health":
        rows = []
    elif request["REQUEST_METHOD"] == "POST":
        rows = query("INSERT INTO notes (note) VALUES (%s) RETURNING note", request["wsgi.input"].read(1000).decode())
    else:
        rows = query("SELECT note FROM notes ORDER BY id")
    respond("200 OK", [("Content-Type", "text/plain; charset=utf-8")])
    return [f"{note}\n".encode() for (note,) in rows]


if __name__ == "__main__":
    query("CREATE TABLE IF NOT EXISTS notes (id serial PRIMARY KEY, note text NOT NULL)")
