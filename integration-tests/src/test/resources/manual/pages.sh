# shellcheck shell=bash disable=SC2154 # ManualIT sets $dir and $page
# What the pages of the manual assume that a reader already has, and how to remove what they create. ManualIT sources this
# before each command, on the manager. $dir is the cluster's folder, and $page is the page's name.

export PATH=$dir/ssh/client:$PATH DOCKER_CONFIG=$PWD/.docker CURL_HOME=$PWD

case $page in
backups)
    export AWS_ACCESS_KEY_ID=musterkey AWS_SECRET_ACCESS_KEY=mustersecret RESTIC_CACHE_DIR=$PWD/.cache
    export RESTIC_PASSWORD_COMMAND="sed -n 's/^Volumes password: //p' output"
    ;;
encrypted-files) export PATH=/opt/muster-tests/go-sops/bin:$PATH MY_PUBLIC_KEY=age1c53z5c9yhspy0530jv5vyy3urkpf64fg6cppjk0dn7jc8xelte2q4x2wj9 ;;
pipelines) export IMAGE=nginx:alpine DB_PASSWORD=secret ;;
signatures) export PATH=/opt/muster-tests/cosign/bin:$PATH COSIGN_PASSWORD=secret SSL_CERT_FILE=$dir/registry-ca.crt ;;
esac

# on NODE ARGUMENTS…: runs docker against that node's daemon.
on() { docker -H "unix://$dir/node-$1/docker.sock" "${@:2}"; }

# interactively LINE ANSWER: runs the line in a terminal, and types the answer until the line ends.
interactively() {
    python3 -c 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))' bash -o pipefail -c "$1" \
        < <(while sleep 0.5; do echo "$2" || break; done 2>/dev/null)
}

# Deploys a stack file as the stack shop. The caller waits for new services, but cannot see when an update has ended.
deploy() {
    muster stack deploy -d -c "$1" shop | tee deployed
    if grep -q '^Updating service' deployed; then muster stack deploy --timeout 2m -c "$1" shop; fi
}

# The services whose tasks are not all running or complete. A scheduled job waits for its time.
unfinished_services() {
    docker service ls --format '{{.Name}} {{.Replicas}}' |
        sed -E '/^\S+ ([0-9]+)\/\1( \(max.*)?$/d; /\(([0-9]+)\/\1 completed\)/d' |
        awk -v scheduled=" $(docker service ls --filter label=muster.schedule --format '{{.Name}}' | xargs) " '!index(scheduled, " " $1 " ")'
}

failed_tasks() {
    docker service ls -q | xargs -r docker service ps --no-trunc --format '{{.CurrentState}} {{.Name}}: {{.Error}}' |
        sed -nE '/^(Failed|Rejected)/p'
}

write_files() {
    mkdir .docker
    cp "$dir/client/config.json" .docker/
    cp "$dir/outside/password" token.txt
    echo secret | tee api_key.txt db_password.txt >index.html
    printf 'FROM nginx:alpine\nCOPY index.html /usr/share/nginx/html/\n' >Dockerfile
    echo 'services: {web: {image: "nginx:alpine"}}' | tee compose.yml >shop.yml
}

set_up() {
    write_files
    case $page in
    backups) printf 'AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s\n' "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" >s3-keys.env ;;
    containers) docker service create -d --name web --constraint node.role==manager nginx:alpine ;;
    host-networks)
        mkdir .docker/cli-plugins
        ln -s /opt/muster-tests/docker-compose/bin/docker-compose .docker/cli-plugins/
        on 2 network create --config-only -o parent=eth0 --subnet 192.168.1.0/24 --ip-range 192.168.1.224/28 lan-config
        on 3 network create --config-only -o parent=eth0 --subnet 192.168.1.0/24 --ip-range 192.168.1.240/28 lan-config
        ;;
    images) docker pull -q busybox && docker tag busybox app:1.2 ;;
    logs) docker service create -d --name shop_web myimage ;;
    monitoring) docker network create -d overlay monitoring && docker service create -d --name api nginx:alpine ;;
    moving-volumes)
        # The volume starts on node-2, as on the page.
        docker node update --availability pause node-1 && docker node update --availability pause node-3
        echo '{services: {db: {image: myimage, volumes: ["db:/var/lib/postgresql/data"]}}, volumes: {db: {}}}' | muster stack deploy --timeout 2m -c - shop
        docker node update --availability active node-1 && docker node update --availability active node-3
        ;;
    notifications) echo http://web.outside.test/ | tee slack-url.txt >monitor-url.txt ;;
    routes)
        # A new certificate reaches the proxies a moment after the update.
        printf 'retry = 30\nretry-delay = 1\nretry-all-errors\nfail\n' >.curlrc
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop.routes.test -keyout privkey.pem -out fullchain.pem
        ;;
    shared-images) docker pull -q busybox && docker tag busybox app:1 ;;
    signatures)
        muster registry login myregistry.com --username muster --password-stdin <token.txt
        docker service create -d --name shop_web nginx:alpine
        ;;
    esac
}

# Undoes the page's settings of the cluster, and removes its services and containers.
clean_up() {
    local node
    case $page in
    backups) muster backup target --rm ;;
    building) muster image unshare app:1 shop_web ;;
    moving-volumes) docker node update --availability active node-2 ;;
    networks) docker node update --label-rm muster.ingress node-3 ;;
    notifications) muster swarm update --notify '' --notify-heartbeat '' ;;
    pipelines) muster registry logout myregistry.com ;;
    routes) muster swarm update --acme-email '' --route-proxy-protocol '' ;;
    signatures) muster registry untrust 'myregistry.com/shop/*' && muster registry logout myregistry.com ;;
    esac || true # The page may have failed before it changed the setting.
    if [ -n "$(docker stack ls --format '{{.Name}}')" ]; then muster stack rm shop; fi
    docker service ls -q | xargs -r docker service rm
    # Some containers ignore the stop signal, and others have ended already.
    for node in 1 2 3; do on "$node" ps -q | xargs -r docker -H "unix://$dir/node-$node/docker.sock" kill || true; done
    docker ps -a --format '{{.ID}} {{.Label "com.docker.swarm.task.id"}}' | awk 'NF == 1' | xargs -r docker rm -f
}

containers() { for node in 1 2 3; do on "$node" ps -aq; done; }

# Removes what the containers have used, after they have ended.
clean_up_nodes() {
    local node
    docker secret ls -q | xargs -r docker secret rm
    docker config ls -q | xargs -r docker config rm
    docker network ls --filter scope=swarm --format '{{.Name}}' | sed /^ingress$/d | xargs -r docker network rm --force
    for node in 1 2 3; do
        on "$node" network prune --force
        on "$node" volume ls -q | xargs -r docker -H "unix://$dir/node-$node/docker.sock" volume rm
    done
    case $page in backups | moving-volumes) muster volume forget shop_db || true ;; esac
}
