# shellcheck shell=sh
# For sh -c: removes the directory $0 when the input ends.
read -r _
rm -rf "$0" || { sleep 1; rm -rf "$0"; }
