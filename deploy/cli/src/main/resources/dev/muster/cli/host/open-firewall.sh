# shellcheck shell=sh
# Adds --open-firewall to the daemon's options, and restarts the daemon. $1: the file with its settings.
set -e
start='^[[:space:]]*MUSTERD_OPTIONS='
if ! grep -qs "$start" "$1"; then
    printf '\nMUSTERD_OPTIONS="--open-firewall"\n' >>"$1"
elif ! grep "$start" "$1" | tail -n 1 | grep -q -e --open-firewall; then
    sed -i -E -e "s/(${start}[\"'])/\\1--open-firewall /" -e t -e "s/($start)(.*)/\\1\"--open-firewall \\2\"/" "$1"
fi
systemctl restart musterd
