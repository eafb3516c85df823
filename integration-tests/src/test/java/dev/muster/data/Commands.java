package dev.muster.data;

import dev.muster.cluster.HostDirectories;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Types what a user types on the manager, in each {@link Way}. It remembers what the user has got so far. One thread. */
final class Commands {
    private static final Pattern OPTIONS = Pattern.compile("To go ahead anyway, add (--accept .*)");
    private static final Pattern LABEL = Pattern.compile("the label (muster[.]accept=\\S+)");
    private static final String SEVERAL_WRITERS = "muster.writers=several";

    private final TestCluster cluster;
    private final HostDirectories directories;
    private final Map<String, Wanted> present = new TreeMap<>();

    Commands(TestCluster cluster) {
        this.cluster = cluster;
        this.directories = new HostDirectories(cluster);
    }

    List<Wanted> present() {
        return List.copyOf(present.values());
    }

    /** Creates or changes the services. Returns the answer for each, by name. */
    Map<String, Run> apply(List<Wanted> services) {
        return inCommands(services, together -> send(together, ""));
    }

    /** The same, and after a refusal does what its message says. */
    Map<String, Run> applyAnyway(List<Wanted> services) {
        return inCommands(services, together -> {
            var refusal = send(together, "");
            var options = OPTIONS.matcher(refusal.err());
            if (options.find()) {
                return send(together, options.group(1));
            }
            var label = LABEL.matcher(refusal.err());
            if (!label.find()) {
                return refusal;
            }
            var text = refusal.err().contains(SEVERAL_WRITERS) ? SEVERAL_WRITERS : label.group(1);
            return send(List.of(together.getFirst().withLabel(text)), "");
        });
    }

    /** Docker's client has no rollback of a stack: its user deploys the earlier file. */
    Map<String, Run> rollBack(List<Wanted> earlier) {
        return inCommands(earlier, together -> {
            var first = together.getFirst();
            return switch (first.way()) {
                case MUSTER_STACK -> type(together, "muster stack rollback --detach " + first.way().prefix);
                case DOCKER_STACK -> send(together, "");
                case MUSTER_SERVICE, DOCKER_SERVICE ->
                    type(together, first.way().client + " service rollback --detach " + first.name());
            };
        });
    }

    /** Muster's commands for services stop and start them. The other ways scale to 0 and back. */
    Map<String, Run> stopOrStart(List<Wanted> services) {
        return inCommands(services, together -> {
            var first = together.getFirst();
            return first.way() == Way.MUSTER_SERVICE
                    ? type(
                            together,
                            "muster service " + (first.replicas() == 0 ? "stop" : "start") + " --detach "
                                    + first.name())
                    : send(together, "");
        });
    }

    Map<String, Run> remove(List<Wanted> services) {
        return inCommands(services, together -> {
            var first = together.getFirst();
            together.forEach(service -> present.remove(service.name()));
            return cluster.type(
                    1,
                    first.way().client
                            + (first.way().isStack()
                                    ? " stack rm " + first.way().prefix
                                    : " service rm " + first.name()));
        });
    }

    /** One command for each stack, and one for each other service. */
    private static Map<String, Run> inCommands(List<Wanted> services, Function<List<Wanted>, Run> command) {
        var answers = new TreeMap<String, Run>();
        var groups = services.stream()
                .collect(Collectors.groupingBy(
                        service -> service.way().isStack() ? service.way().prefix : service.name(),
                        TreeMap::new,
                        Collectors.toList()));
        for (var together : groups.values()) {
            var answer = command.apply(together);
            together.forEach(service -> answers.put(service.name(), answer));
        }
        return answers;
    }

    private Run type(List<Wanted> result, String line) {
        var answer = cluster.type(1, line);
        if (answer.exit() == 0) {
            result.forEach(service -> present.put(service.name(), service));
        }
        return answer;
    }

    private Run send(List<Wanted> together, String options) {
        var first = together.getFirst();
        var way = first.way();
        if (way.isStack()) {
            var all = new TreeMap<>(present);
            all.values().removeIf(service -> service.way() != way);
            together.forEach(service -> all.put(service.name(), service));
            return type(
                    together,
                    "%s stack deploy %s %s -c - %s <<'END'\n%s\nEND"
                            .formatted(
                                    way.client,
                                    way == Way.MUSTER_STACK ? "--detach" : "",
                                    options,
                                    way.prefix,
                                    stackFile(all.values())));
        }
        var had = present.get(first.name());
        return type(together, way.client + " service " + (had == null ? create(first) : change(had, first, options)));
    }

    private static String variables(Wanted service) {
        return "TASK={{.Task.ID}} SERVICE=" + service.name() + " LOG="
                + (service.kind().writesThere() ? "/data" : "") + "/log";
    }

    private String create(Wanted service) {
        return "create --detach --name %s --replicas %d --stop-grace-period 2s --restart-delay 1s -e %s %s %s"
                .formatted(
                        service.name(),
                        service.replicas(),
                        variables(service).replace(" ", " -e "),
                        service.mount(directories).isEmpty() ? "" : "--mount " + mount(service),
                        service.image());
    }

    private String mount(Wanted service) {
        return service.mount(directories) + ",target=" + (service.kind() == Kind.SOCKET ? "/data/socket" : "/data");
    }

    private String change(Wanted had, Wanted service, String options) {
        if (had.withReplicas(service.replicas()).equals(service)) {
            return "scale --detach " + options + " " + service.name() + "=" + service.replicas();
        }
        var line = new StringBuilder("update --detach " + options + " --replicas " + service.replicas());
        if (had.version() != service.version()) {
            line.append(" --image ").append(service.image());
        }
        if (service.startsFirst()) {
            line.append(" --update-order start-first");
        }
        if (had.otherSource() != service.otherSource()) {
            line.append(service.mount(directories).isEmpty() ? " --mount-rm /data" : " --mount-add " + mount(service));
        }
        if (!service.label().isEmpty()) {
            line.append(" --label-add ").append(service.label());
        } else if (!had.label().isEmpty()) {
            line.append(" --label-rm ").append(had.label().split("=", 2)[0]);
        }
        return line + " " + service.name();
    }

    private String stackFile(Collection<Wanted> services) {
        var file = new StringBuilder("version: '3.8'\nservices:\n");
        var volumes = new ArrayList<String>();
        for (var service : services) {
            file.append("""
                  %s:
                    image: %s
                    environment: ['%s']
                    stop_grace_period: 2s
                    volumes: [%s]
                    deploy: {replicas: %d, labels: [%s], restart_policy: {delay: 1s}, update_config: {order: %s}}
                """.formatted(
                            service.key(),
                            service.image(),
                            variables(service).replace(" ", "', '"),
                            stackMount(service),
                            service.replicas(),
                            service.label(),
                            service.startsFirst() ? "start-first" : "stop-first"));
            if (service.mount(directories).startsWith("type=volume,source")) {
                volumes.add(service.source() + ": {" + stackVolume(service) + "}");
            }
        }
        return file + "volumes: {" + String.join(", ", volumes) + "}";
    }

    private String stackMount(Wanted service) {
        return service.mount(directories).isEmpty()
                ? ""
                : Stream.of(mount(service).split(",", -1))
                        .filter(field -> !field.startsWith("volume-opt"))
                        .map(field -> field.equals("readonly") ? "read_only: true" : field.replace("=", ": "))
                        .collect(Collectors.joining(", ", "{", "}"));
    }

    private String stackVolume(Wanted service) {
        if (service.kind() == Kind.EXTERNAL) {
            return "external: true";
        }
        var device = directories.local().resolve(service.source());
        return "name: " + service.source()
                + (service.kind() == Kind.DEVICE ? ", driver_opts: {type: none, o: bind, device: " + device + "}" : "");
    }
}
