"""Prints the kinds of native code in a folder's files, also inside jars: one line for each, such as "amd64"."""

import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import IO

ELF_MACHINES = {62: "amd64", 183: "arm64"}
OTHER_SYSTEMS = {b"\xcf\xfa\xed\xfe": "macOS", b"MZ\x90\x00": "Windows"}


def kinds(file: IO[bytes]) -> Iterator[str]:
    head = file.read(20)
    if head.startswith(b"\x7fELF"):
        machine = int.from_bytes(head[18:], "little")
        yield ELF_MACHINES.get(machine, f"ELF machine {machine}")
    elif head[:4] in OTHER_SYSTEMS:
        yield OTHER_SYSTEMS[head[:4]]
    elif head.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(file) as jar:
            for name in jar.namelist():
                if not name.endswith((".class", "/")):
                    with jar.open(name) as entry:
                        yield from kinds(entry)


def main() -> None:
    found: set[str] = set()
    for path in Path(sys.argv[1]).rglob("*"):
        if path.is_file() and not path.is_symlink():
            with path.open("rb") as file:
                found.update(kinds(file))
    for kind in sorted(found):
        print(kind)


if __name__ == "__main__":
    main()
