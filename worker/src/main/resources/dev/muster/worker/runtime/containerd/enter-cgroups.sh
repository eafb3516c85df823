# shellcheck shell=sh
# For sh -c, with the arguments CGROUP... -- COMMAND...
while [ "$1" != -- ]; do
    echo $$ >"$1/cgroup.procs" || exit 1
    shift
done
shift
exec "$@"
