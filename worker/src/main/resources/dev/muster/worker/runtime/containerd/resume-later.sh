# shellcheck shell=sh
# For sh -c, with the arguments SOCKET NAMESPACE CONTAINER from $0 on.
timeout 30 cat
sleep 1
exec ctr --address "$0" --namespace "$1" tasks resume "$2"
