package dev.muster.stack.schema;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Keys of Compose and options of {@code docker run} that a stack file does not have, with hints on what to write
 * instead.
 */
final class OtherDialects {

    private static final Pattern SERVICE = Pattern.compile("services\\.[^.]+");

    private static final String LIMITS = "use deploy.resources for limits and reservations";

    /** Keys of a service. Some of them are also written at the top level by mistake. */
    private static final Map<String, String> OF_SERVICE = Map.ofEntries(
            Map.entry("annotations", "use labels"),
            Map.entry("attach", "remove it: `muster service logs` shows the output"),
            Map.entry("blkio_config", "a service's disk bandwidth cannot be limited"),
            Map.entry("cgroup", "every container has its own cgroup"),
            Map.entry("constraints", "in a stack file, use deploy.placement.constraints"),
            Map.entry("cpu_count", LIMITS),
            Map.entry("cpu_percent", LIMITS),
            Map.entry("cpu_period", LIMITS),
            Map.entry("cpu_rt_period", LIMITS),
            Map.entry("cpu_rt_runtime", LIMITS),
            Map.entry("cpus", "in a stack file, use deploy.resources.limits.cpus"),
            Map.entry("develop", "it is only for local development: remove it"),
            Map.entry("device_cgroup_rules", "a service's containers cannot use host devices"),
            Map.entry("label_file", "list the labels under labels:"),
            Map.entry("mem_reservation", "in a stack file, use deploy.resources.reservations.memory"),
            Map.entry("mem_swappiness", LIMITS),
            Map.entry("models", "run the model as a service with its own image"),
            Map.entry("oom_kill_disable", "use oom_score_adj, and a higher deploy.resources.limits.memory"),
            Map.entry("pids_limit", "in a stack file, use deploy.resources.limits.pids"),
            Map.entry("platform", "in a stack file, use deploy.placement.constraints: node.platform.arch == …"),
            Map.entry("profiles", "stack files have no profiles"),
            Map.entry("provider", "a stack needs an image: specify it with image:"),
            Map.entry("pull_policy", "nodes pull missing images automatically"),
            Map.entry("pull_refresh_after", "nodes pull missing images automatically"),
            Map.entry("replicas", "in a stack file, use deploy.replicas"),
            Map.entry("resources", "in a stack file, use deploy.resources"),
            Map.entry("restart_policy", "in a stack file, use deploy.restart_policy"),
            Map.entry("runtime", "nodes have one runtime for all containers: remove it. For GPUs, write gpus: all"),
            Map.entry("scale", "in a stack file, use deploy.replicas"),
            Map.entry("storage_opt", "a container's own disk space cannot be limited: use a volume"),
            Map.entry("update_config", "in a stack file, use deploy.update_config"),
            Map.entry("use_api_socket", "mount the socket with volumes:"),
            Map.entry("uts", "every container has its own hostname: see hostname:"));

    private static final Map<String, String> OF_FILE = Map.of(
            "include",
            "specify several files with -c instead",
            "models",
            "run a model as a service with its own image",
            "name",
            "the stack name is set on the command line: remove it",
            "sops",
            "a stack file cannot be encrypted: encrypt its .env and the files of its secrets");

    /** Keys of networks, ports, secrets and other parts, by the end of the path and the key. */
    private static final Map<String, String> DEEPER = Map.ofEntries(
            Map.entry("ports host_ip", "write the port as 127.0.0.1:8080:80"),
            Map.entry("ports name", "ports have no names: use a comment"),
            Map.entry("ports app_protocol", "remove it: the port forwards any protocol"),
            Map.entry("networks enable_ipv4", "remove it: overlay networks always have IPv4"),
            Map.entry(
                    "networks enable_ipv6",
                    "remove the version line, or create the network with --ipv6 and declare it as external"),
            Map.entry("networks priority", "remove it: networks are joined in the order of their names"),
            Map.entry("networks gw_priority", "remove it: the default gateway does not depend on a service's networks"),
            Map.entry("networks mac_address", "tasks get their addresses from the network"),
            Map.entry("networks link_local_ips", "tasks get their addresses from the network"),
            Map.entry("networks interface_name", "remove it: interfaces are named by the node"),
            Map.entry(
                    "config gateway",
                    "a stack file can set only the subnet: create the network with"
                            + " `muster network create --gateway`, and declare it as external"),
            Map.entry(
                    "config ip_range",
                    "a stack file can set only the subnet: create the network with"
                            + " `muster network create --ip-range`, and declare it as external"),
            Map.entry(
                    "secrets environment",
                    "put the value into a file and refer to it with file:, or create the secret with"
                            + " `printf %s \"$VALUE\" | muster secret create NAME -` and declare it as external"),
            Map.entry("secrets content", "put the value into a file and refer to it with file:"),
            Map.entry("configs environment", "put the value into a file and refer to it with file:"),
            Map.entry("configs content", "put the text into a file and refer to it with file:"),
            Map.entry("volumes image", "image mounts are not supported yet"));

    private OtherDialects() {}

    /** Advice on how to replace this key at this path; empty if it is not a key of another dialect. */
    static String instead(String path, String key) {
        if (path.isEmpty()) {
            return OF_FILE.getOrDefault(key, OF_SERVICE.getOrDefault(key, ""));
        }
        if (SERVICE.matcher(path).matches()) {
            return OF_SERVICE.getOrDefault(key, "");
        }
        String[] steps = path.split("\\.", -1);
        String holder = steps[steps.length - 1];
        // List items and section entries add one path step between their parent and the key.
        String above = steps.length > 1 ? steps[steps.length - 2] : "";
        return DEEPER.getOrDefault(holder + " " + key, DEEPER.getOrDefault(above + " " + key, ""));
    }
}
