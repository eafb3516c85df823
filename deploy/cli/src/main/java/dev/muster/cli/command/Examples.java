package dev.muster.cli.command;

import java.util.List;
import java.util.stream.Stream;

/** Command lines that people can copy and change: help and the manual show them below the options. Pure. */
public final class Examples {

    /** One example per line. Each begins with the command that it belongs to. */
    private static final String ALL = """
        muster backup target s3:https://s3.example.com/muster --credentials s3_keys
        muster build -t app:1 .
        muster exec shop_db psql -U postgres
        muster image ls --shared
        muster image share app:1
        muster image share --from podman app:1 worker:1
        muster image share --input app.tar.gz
        muster image share --input - app:1
        muster image unshare app:1
        muster migrate back shop
        muster migrate plan --routes
        muster migrate run docs
        muster migrate run --timeout 15m --secret db_password=./password.txt shop
        muster network create --driver overlay --attachable back
        muster node add root@10.0.0.12 root@10.0.0.13 --role manager
        muster node add --package ./packages --label zone=b --advertise-addr 10.0.0.0/24 admin@web-1 admin@web-2:2222
        muster node prune --containers --images --dry-run node-2
        muster node set-address tailscale0
        muster node set-address --manager 10.0.0.21
        muster node update --label-add type=database node-2
        muster node update --availability drain node-2
        muster node upgrade --package ./packages --ssh-user admin
        muster registry login registry.example.com --username ci --password-stdin
        muster registry login 123456789012.dkr.ecr.eu-west-1.amazonaws.com --helper ecr-login
        muster secret create db_password ./password.txt
        muster secret update db_password ./new-password.txt
        muster config create web.conf ./nginx.conf
        muster config update web.conf ./nginx.conf
        muster service create --name web --replicas 3 --publish 8080:80 nginx:alpine
        muster service create --name shop --route shop.example.com nginx:alpine
        muster service create --name db --constraint node.labels.type==database --mount type=volume,source=data,target=/var/lib/postgresql/data postgres:15
        muster service create --name api --limit-cpu 0.5 --limit-memory 128M --secret db_password myregistry.com/api:v2
        muster service logs --follow --tail 100 web
        muster service logs --grep 'timeout|refused' --context 2 --since 1h web
        muster service ps --no-trunc web
        muster service rollback web
        muster service scale web=5
        muster service update --image nginx:1.29 web
        muster service update --update-order start-first --update-parallelism 2 --update-failure-action rollback web
        muster service update --env-add LEVEL=debug --publish-add 8443:443 web
        muster service update --force web
        muster stack config -c docker-stack.yml
        muster stack deploy -c docker-stack.yml shop
        muster stack deploy -c docker-stack.yml --prune shop
        muster stack deploy -c docker-stack.yml --build shop
        muster stack diff -c docker-stack.yml shop
        muster stack follow --git https://git.example.com/shop -c stack.yml shop
        muster swarm backup /var/backups/muster
        muster swarm init --advertise-addr 192.168.1.10
        muster swarm join --token TOKEN 192.168.1.10:2377
        muster swarm join-token manager
        muster swarm restore --from s3:https://s3.example.com/muster --credentials ./s3-keys.env
        muster swarm update --acme-email admin@example.com
        muster user add ann --role operator
        """;

    private Examples() {}

    /**
     * The examples of one command.
     *
     * @param path the full name of the command, such as {@code muster node ls}
     */
    public static List<String> of(String path) {
        return all().filter(line -> line.startsWith(path + " ")).toList();
    }

    static Stream<String> all() {
        return ALL.lines();
    }
}
