package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.label.CsiLabel;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.label.ScheduleOptions;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.ShownText;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.UnenforcedLimits;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Advice on settings that are valid, but will not do what their author expects. Pure. */
public final class ServiceAdvice {
    private static final Pattern TRAEFIK_HOST = Pattern.compile("Host(?:\\([`\"]|:)([\\w.*-]++)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ ?\\.(Task|Service|Node)\\.[\\w.]{1,40} ?}}");
    private static final String ANY_HOST = "HOST";

    private ServiceAdvice() {}

    /** The advice for a service, beside which those others are deployed. */
    public static List<String> of(ClusterState state, ServiceSpec spec, List<ServiceSpec> beside) {
        var labels = new TreeMap<>(spec.getTask().getContainer().getLabelsMap());
        labels.putAll(spec.getAnnotations().getLabelsMap());
        var advice = new ArrayList<String>();
        if (labels.keySet().stream().noneMatch(RouteLabels::isKey)) {
            var traefik = traefik(labels);
            if (traefik.isPresent() && !runs("traefik", state, beside)) {
                advice.add(traefik.get());
            }
            var nginx = nginxProxy(spec);
            if (nginx.isPresent() && !runs("nginx-proxy|docker-gen", state, beside)) {
                advice.add(nginx.get());
            }
        }
        var cronjob = cronjob(labels);
        if (cronjob.isPresent() && !ScheduleOptions.TIMES.isIn(spec) && !runs("swarm-cronjob", state, beside)) {
            advice.add(cronjob.get());
        }
        if (CsiLabel.LABEL.of(spec).isPresent()
                && spec.hasGlobal()
                && !PredefinedNetwork.of(spec).contains(PredefinedNetwork.HOST)) {
            advice.add("mounts of NFS, SMB and iSCSI hang when this CSI driver restarts, because they are tied to its"
                    + " network. For such storage, set network_mode: host, or use --network host");
        }
        if (spec.getTask().getResources().hasLimits()) {
            advice.addAll(unenforcedLimits(state, spec));
        }
        if (DeviceRequests.anyIn(spec.getTask())) {
            severalVendors(state, spec.getTask()).ifPresent(advice::add);
        }
        advice.addAll(placeholders(spec));
        return advice.stream()
                .map(text -> ShownText.line("service " + Names.of(spec) + ": " + text))
                .toList();
    }

    private static Optional<String> severalVendors(ClusterState state, TaskSpec task) {
        var devices = state.nodes().values().stream()
                .filter(Constraints.of(task.getPlacement().getConstraintsList())::matches)
                .flatMap(node -> node.getDescription().getDevicesList().stream())
                .toList();
        return DeviceRequests.warning(
                task.getContainer().getDeviceRequestsList(),
                task.getResources().getReservations().getGenericList(),
                devices);
    }

    private static List<String> placeholders(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        var advice = new ArrayList<String>();
        Stream.of(
                        container.getCommandList(),
                        container.getArgsList(),
                        container.getHealthcheck().getTestList())
                .flatMap(List::stream)
                .flatMap(word -> PLACEHOLDER.matcher(word).results())
                .findFirst()
                .ifPresent(found -> advice.add(found.group() + " is passed on as text in a command or a health check."
                        + " Put it into an environment variable, and let a shell read that"));
        if (Replicas.isGlobal(spec) && ReplicaIdentity.has(spec.getTask())) {
            advice.add(
                    "a global service has no numbers, so {{.Task.Slot}} is the ID of the node. For its name, use {{.Node.Hostname}}");
        }
        return advice;
    }

    private static List<String> unenforcedLimits(ClusterState state, ServiceSpec spec) {
        var nodes = new TreeMap<String, List<String>>();
        for (var node : state.nodes().values()) {
            for (var controller : UnenforcedLimits.of(spec.getTask(), node)) {
                nodes.computeIfAbsent(controller, _ -> new ArrayList<>()).add(NodeName.of(state, node.getId()));
            }
        }
        return nodes.entrySet().stream()
                .map(one -> "its " + one.getKey() + " limit has no effect on " + Words.few(one.getValue())
                        + ", where the kernel lacks that cgroup controller")
                .toList();
    }

    /** Whether a service has one of these words in its name or its image. */
    private static boolean runs(String words, ClusterState state, List<ServiceSpec> beside) {
        var named = Pattern.compile(words).asPredicate();
        return Stream.concat(beside.stream(), state.services().values().stream().map(Service::getSpec))
                .anyMatch(spec -> named.test(spec.getTask().getContainer().getImage()) || named.test(Names.of(spec)));
    }

    private static Optional<String> traefik(Map<String, String> labels) {
        var host = values(labels, ".rule")
                .map(TRAEFIK_HOST::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst();
        var enabled = labels.getOrDefault("traefik.enable", String.valueOf(host.isPresent()));
        if (!enabled.equalsIgnoreCase("true")) {
            return Optional.empty();
        }
        return Optional.of("no service runs Traefik, and Muster does not read its labels. "
                + route(
                        host.orElse(ANY_HOST),
                        values(labels, ".port").findFirst().orElse("80")));
    }

    /** Those of Traefik's labels with this ending that are not for TCP or UDP. */
    private static Stream<String> values(Map<String, String> labels, String ending) {
        return labels.entrySet().stream()
                .filter(label -> label.getKey().matches("traefik\\.(?!tcp|udp).*")
                        && label.getKey().endsWith(ending))
                .map(Map.Entry::getValue);
    }

    private static Optional<String> nginxProxy(ServiceSpec spec) {
        return variable(spec, "VIRTUAL_HOST=")
                .map(hosts -> "no service runs nginx-proxy, and Muster does not read VIRTUAL_HOST. "
                        + route(
                                hosts.split(",", 2)[0],
                                variable(spec, "VIRTUAL_PORT=").orElse("80")));
    }

    private static Optional<String> variable(ServiceSpec spec, String prefix) {
        return spec.getTask().getContainer().getEnvList().stream()
                .filter(pair -> pair.startsWith(prefix) && !pair.equals(prefix))
                .map(pair -> pair.substring(prefix.length()))
                .findFirst();
    }

    private static String route(String host, String port) {
        return "To use Muster's routes, add the service label " + RouteLabels.LABEL.key() + ": " + host + ",port="
                + port;
    }

    /** Its schedules may begin with a field for the seconds. */
    private static Optional<String> cronjob(Map<String, String> labels) {
        var schedule = labels.get("swarm.cronjob.schedule");
        if (schedule == null || "false".equals(labels.get("swarm.cronjob.enable"))) {
            return Optional.empty();
        }
        var times = schedule.strip().replaceFirst("^\\S++\\s++(?=(\\S++\\s*+){5}$)", "");
        return Optional.of("no service runs swarm-cronjob, and Muster does not read its labels. To use Muster's"
                + " schedules, use the mode replicated-job without replicas: 0, and the service label "
                + ScheduleOptions.TIMES.key() + ": \"" + times + "\"");
    }
}
