"""A client of a clustered recipe, which runs in the recipe's network.

write RECIPE  writes numbers for ever. /out/RECIPE.writes gets "NUMBER MILLISECONDS" for each acknowledged one, and
              /out/RECIPE.members how many members accept connections, whenever that changes
read RECIPE   prints the numbers that are stored
"""

import base64
import itertools
import json
import socket
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPException
from pathlib import Path
from typing import Any, Callable, Iterator

import psycopg2  # pylint: disable=import-error

TIMEOUT = 2
SLOTS = (1, 2, 3)
# The host name and port of each kind of member. The recipe with Patroni has an etcd too.
MEMBERS = {
    "etcd": [("etcd", 2379)],
    "redis": [("redis", 6379), ("redis", 26379)],
    "patroni": [("postgres", 5432), ("etcd", 2379)],
}


def secret(name: str) -> str:
    return Path("/run/secrets", name).read_text("utf-8").strip()


def etcd(call: str, **fields: str) -> Any:
    body = json.dumps({name: base64.b64encode(value.encode()).decode() for name, value in fields.items()})
    with urllib.request.urlopen(f"http://etcd:2379/v3/kv/{call}", body.encode(), TIMEOUT) as answer:
        return json.load(answer)


class Redis:
    """A connection to Redis or to a Sentinel. An error that the server answers is an OSError."""

    def __init__(self, host: str, port: int) -> None:
        with socket.create_connection((host, port), TIMEOUT) as connection:
            self.stream = connection.makefile("rw", encoding="utf-8", newline="\r\n")
        self.call(f"auth {secret('redis_password')}")

    def call(self, command: str) -> Any:
        print(command, file=self.stream, flush=True)
        return self.answer()

    def answer(self) -> Any:
        line = self.stream.readline().strip()
        if not line or line[0] == "-":
            raise OSError(line or "closed")
        if line[0] == "*":
            return [self.answer() for _ in range(int(line[1:]))]
        return self.stream.readline().strip() if line[0] == "$" else line[1:]


def redis_master() -> Redis:
    """Finds the master as Sentinel's clients do."""
    for slot in SLOTS:
        try:
            host, port = Redis(f"redis-{slot}", 26379).call("sentinel get-master-addr-by-name main")
            master = Redis(host, int(port))
            if master.call("role")[0] == "master":
                return master
        except (OSError, ValueError) as error:
            print(f"redis-{slot}: {error}", file=sys.stderr)
    raise OSError("no master")


def postgres() -> Any:
    connection = psycopg2.connect(
        f"host=primary user=postgres connect_timeout={TIMEOUT} tcp_user_timeout=3000 keepalives_idle=1",
        password=secret("postgres_password"),
    )
    connection.autocommit = True
    return connection


def connect(recipe: str) -> Callable[[int], object]:
    """Returns a function that stores a number, and returns when that is acknowledged."""
    if recipe == "etcd":
        return lambda number: etcd("put", key=f"n{number}", value="x")["header"]
    if recipe == "redis":
        master = redis_master()
        return lambda number: master.call(f"sadd writes {number}")
    cursor = postgres().cursor()
    cursor.execute("CREATE TABLE IF NOT EXISTS writes (n bigint PRIMARY KEY)")
    return lambda number: cursor.execute("INSERT INTO writes VALUES (%s)", (number,))


def stored(recipe: str) -> list[object]:
    if recipe == "etcd":
        return [base64.b64decode(entry["key"]).decode()[1:] for entry in etcd("range", key="n", range_end="o")["kvs"]]
    if recipe == "redis":
        return list(redis_master().call("smembers writes"))
    with closing(postgres()) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT n FROM writes")
        return [number for (number,) in cursor]


def note(file: str, line: object) -> None:
    with open(f"/out/{file}", "a", encoding="utf-8") as out:
        out.write(f"{line}\n")


def write(recipe: str, numbers: Iterator[int]) -> None:
    while True:
        try:
            store = connect(recipe)
            for number in numbers:
                store(number)
                note(f"{recipe}.writes", f"{number} {time.monotonic_ns() // 1_000_000}")
                time.sleep(0.1)
        except (OSError, HTTPException, psycopg2.Error) as error:
            print(error, file=sys.stderr)
            time.sleep(0.2)


def accepts(address: tuple[str, int]) -> bool:
    try:
        socket.create_connection(address, TIMEOUT).close()
        return True
    except OSError:
        return False


def count_members(recipe: str) -> None:
    """With several kinds of members, the count is that of the kind with the fewest."""
    last = None
    with ThreadPoolExecutor(len(SLOTS)) as pool:
        while True:
            kinds = ([(f"{name}-{slot}", port) for slot in SLOTS] for name, port in MEMBERS[recipe])
            count = min(sum(pool.map(accepts, kind)) for kind in kinds)
            if count != last:
                note(f"{recipe}.members", count)
            last = count
            time.sleep(0.5)


def main(verb: str, recipe: str) -> None:
    if verb == "read":
        print(*stored(recipe), sep="\n")
        return
    threading.Thread(target=count_members, args=(recipe,), daemon=True).start()
    write(recipe, itertools.count(1))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])
