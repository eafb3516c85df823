# shellcheck shell=sh
# What transcripts can use.

# terminal COMMAND PROMPT KEYS: runs the command in a real terminal, and types the keys when the prompt is there.
terminal() {
    screen=$(mktemp)
    # shellcheck disable=SC2094 # the keys wait for what the command writes
    {
        until [ -z "$2" ] || grep -qF -- "$2" "$screen" || [ -e "$screen.end" ]; do sleep 0.1; done
        printf '%b' "$3"
        until [ -e "$screen.end" ]; do sleep 0.1; done
    } | {
        timeout 60 script -qfec "$1" /dev/null >"$screen"
        echo $? >"$screen.end"
    }
    cat "$screen"
    code=$(cat "$screen.end")
    rm -f "$screen" "$screen.end"
    return "$code"
}

# certificates: ca.pem, and from it cert.pem with key.pem for localhost, as a server and as a client.
certificates() {
    set -- req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2
    openssl "$@" -subj /CN=authority -keyout ca-key.pem -out ca.pem 2>/dev/null &&
        openssl "$@" -subj /CN=localhost -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:false \
            -CA ca.pem -CAkey ca-key.pem -keyout key.pem -out cert.pem 2>/dev/null
}

# log_servers: rsyslog, which writes to the file "received", and a journal that lives in this host's /run alone.
log_servers() {
    cat >rsyslog.conf <<END
global(DefaultNetstreamDriverCAFile="$PWD/ca.pem" DefaultNetstreamDriverCertFile="$PWD/cert.pem"
    DefaultNetstreamDriverKeyFile="$PWD/key.pem")
module(load="imudp")
module(load="imptcp")
module(load="imtcp" StreamDriver.Name="ossl" StreamDriver.Mode="1" StreamDriver.AuthMode="x509/certvalid")
module(load="imuxsock" SysSock.Name="/run/rsyslog.sock")
input(type="imudp" address="127.0.0.1" port="5514")
input(type="imptcp" address="127.0.0.1" port="5514")
input(type="imtcp" address="127.0.0.1" port="6514")
set \$.text = ltrim(\$msg);
template(name="short" type="string" string="%programname% %syslogfacility-text%.%syslogseverity-text% %\$.text%\n")
action(type="omfile" file="$PWD/received" template="short")
END
    rsyslogd -n -f rsyslog.conf -iNONE >servers.log 2>&1 </dev/null &
    echo $! >servers.pid
    mkdir -p /run/systemd/journald.conf.d /run/systemd/journal /run/log/journal
    printf '[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=\nForwardToSyslog=no\n' >/run/systemd/journald.conf.d/test.conf
    # It needs a machine's id, which not every test machine has.
    unshare --mount sh -c 'mount -t tmpfs none /etc && tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id &&
        exec /lib/systemd/systemd-journald' >>servers.log 2>&1 </dev/null &
    echo $! >>servers.pid
}

# talk TAG OPTION...: a container that writes a line to each stream and is removed. Its client must get both.
talk() {
    tag=$1
    shift
    [ "$("$CLIENT" run -q --rm -l tier=front --log-driver syslog --log-opt labels=tier --log-opt "tag=$tag" "$@" \
        busybox sh -c 'echo fine; echo oops >&2' 2>&1 | sort | xargs)" = "fine oops" ]
}

# answers PORT: who serves it on the loopback address, and who on the host's own.
answers() {
    for address in 127.0.0.1 "$(hostname -I | cut -d' ' -f1)"; do
        curl -sm 3 "http://$address:$1/hostname" || { [ $? = 7 ] && echo refused; }
    done | xargs
}

# ipv6_in FILE: the IPv6 address among its lines, without the length of the prefix.
ipv6_in() { grep : "$1" | cut -d/ -f1; }

# page CONTAINER URL: what the container gets there, or "closed".
page() { "$CLIENT" exec "$1" timeout 1 wget -qO- "http://$2/hostname" 2>/dev/null || echo closed; }

# serve NAME OPTION...: a container that answers with its name on port 80.
serve() {
    name=$1
    shift
    "$CLIENT" run -d --init -l served --name "$name" --hostname "$name" "$@" busybox httpd -f -h /etc >/dev/null
}

# The first three numbers of the addresses of the hosts.
lan() { hostname -I | cut -d' ' -f1 | cut -d. -f1-3; }

# docker_on HOST ARGUMENT...: Docker's client with the daemon of another host.
docker_on() {
    socket=${DOCKER_HOST%/node-*}/node-$1/docker.sock
    shift
    docker -H "$socket" "$@"
}
