#!/bin/sh
# Docker Compose. Its progress and warnings are shown only if it fails.
exec 3>&1
remarks=$("${CLIENT:-docker}" compose "$@" 2>&1 >&3) || {
    code=$?
    printf '%s\n' "$remarks"
    exit "$code"
}
