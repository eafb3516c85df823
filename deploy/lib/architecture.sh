# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The processor architectures that Muster runs on, by Debian's names. Sourced after say.sh.

own_architecture() { dpkg --print-architecture; }

# Ends the script unless Muster runs on the architecture.
check_architecture() { case $1 in amd64 | arm64) ;; *) die "the architecture must be amd64 or arm64, not '$1'" ;; esac }

other_architecture() { if [ "$1" = amd64 ]; then echo arm64; else echo amd64; fi; }

# The name of an architecture in the names of library folders and of binutils' commands.
triplet() { if [ "$1" = amd64 ]; then echo x86_64-linux-gnu; else echo aarch64-linux-gnu; fi; }
