package dev.muster.stack.schema;

import static dev.muster.stack.schema.FileVersion.COMPOSE;
import static dev.muster.stack.schema.Shape.Either.LIST_OR_MAP;
import static dev.muster.stack.schema.Shape.Either.STRING_OR_LIST;
import static dev.muster.stack.schema.Shape.ListOf.STRINGS;
import static dev.muster.stack.schema.Shape.ListOf.UNIQUE_STRINGS;
import static dev.muster.stack.schema.Shape.Plain.BOOLEAN;
import static dev.muster.stack.schema.Shape.Plain.DURATION;
import static dev.muster.stack.schema.Shape.Plain.INTEGER;
import static dev.muster.stack.schema.Shape.Plain.NUMBER;
import static dev.muster.stack.schema.Shape.Plain.STRING;
import static dev.muster.stack.schema.Shape.Plain.STRING_OR_NUMBER;

import dev.muster.api.service.Hooks;
import dev.muster.stack.grammar.Vocabulary;
import dev.muster.stack.schema.Shape.Either;
import dev.muster.stack.schema.Shape.Keyed;
import dev.muster.stack.schema.Shape.ListOf;
import dev.muster.stack.schema.Shape.MapOf;
import dev.muster.stack.schema.Shape.Plain;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The part of the schema that is below {@code services}. */
final class ServiceSchema {

    /** Names of services, networks, volumes, secrets and configs. */
    static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]+");

    private static final Shape COMMAND = Either.of(STRING, STRINGS);

    private ServiceSchema() {}

    static Keyed service() {
        Keyed service = Keyed.closed()
                .key("build", Either.of(STRING, build()))
                .key("cap_add", UNIQUE_STRINGS)
                .key("cap_drop", UNIQUE_STRINGS)
                .key("cgroupns_mode", 9, STRING)
                .key("cgroup_parent", STRING)
                .key("command", COMMAND)
                .key("configs", 3, fileReferences())
                .key("container_name", STRING)
                .key("credential_spec", 3, credentialSpec())
                .key("depends_on", Either.extended(UNIQUE_STRINGS, dependencies()))
                .key("deploy", deployment())
                .key("devices", new ListOf(Either.extended(STRING, device()), true))
                .key("dns", STRING_OR_LIST)
                .key("dns_opt", COMPOSE, UNIQUE_STRINGS)
                .key("dns_search", STRING_OR_LIST)
                .key("domainname", STRING)
                .key("entrypoint", COMMAND)
                .key("environment", LIST_OR_MAP)
                .key("env_file", Either.of(STRING, new ListOf(Either.extended(STRING, envFile()), true)))
                .key("expose", new ListOf(STRING_OR_NUMBER, true))
                .key("external_links", UNIQUE_STRINGS)
                .key("extra_hosts", LIST_OR_MAP)
                .key("group_add", COMPOSE, new ListOf(STRING_OR_NUMBER, true))
                .key("hostname", STRING)
                .key("healthcheck", healthcheck())
                .key("image", STRING)
                .key("init", 7, BOOLEAN)
                .key("ipc", STRING)
                .key("isolation", 5, STRING)
                .key("labels", LIST_OR_MAP)
                .key("links", UNIQUE_STRINGS)
                .key("logging", logging())
                .key("mac_address", STRING)
                .key("network_mode", STRING)
                .key("networks", Either.of(UNIQUE_STRINGS, networks()));
        return hooks(compose(process(service))).extensions(7);
    }

    /** Docker refuses these keys, and skips them with the prefix x-. */
    private static Keyed hooks(Keyed service) {
        Keyed step = Keyed.closed()
                .key("command", COMMAND)
                .key("user", STRING)
                .key("privileged", BOOLEAN)
                .key("working_dir", STRING)
                .key("environment", LIST_OR_MAP)
                .key("x-timeout", DURATION);
        Keyed ownContainer = step.key("image", STRING).key("per_replica", BOOLEAN);
        Keyed result = service;
        for (String name : Hooks.NAMES) {
            Shape steps = new ListOf(name.equals(Hooks.PRE_START) ? ownContainer : step, false);
            result = result.key(name, COMPOSE, steps).key("x-" + name, COMPOSE, steps);
        }
        return result;
    }

    private static Keyed process(Keyed service) {
        return service.key("oom_score_adj", 13, INTEGER)
                .key("pid", Plain.of(Shape.Type.STRING, Shape.Type.NULL))
                .key("ports", ports())
                .key("privileged", BOOLEAN)
                .key("read_only", BOOLEAN)
                .key("restart", STRING)
                .key("secrets", 1, fileReferences())
                .key("security_opt", UNIQUE_STRINGS)
                .key("shm_size", STRING_OR_NUMBER)
                .key("stdin_open", BOOLEAN)
                .key("stop_grace_period", DURATION)
                .key("stop_signal", STRING)
                .key("sysctls", Either.pairs(Shape.Format.ANY))
                .key("tmpfs", STRING_OR_LIST)
                .key("tty", BOOLEAN)
                .key("ulimits", ulimits())
                .key("user", STRING)
                .key("userns_mode", STRING)
                .key("volumes", volumes())
                .key("working_dir", STRING);
    }

    /**
     * Adds the keys that only the Compose specification has, if Muster can translate them or a service works without
     * them.
     */
    private static Keyed compose(Keyed service) {
        Keyed extended = Keyed.closed().required("service", STRING).key("file", STRING);
        return service.key("annotations", COMPOSE, LIST_OR_MAP)
                .key("attach", COMPOSE, BOOLEAN)
                .key("blkio_config", COMPOSE, Keyed.open())
                .key("cgroup", COMPOSE, STRING)
                .key("cpu_count", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_percent", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_period", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_quota", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_rt_period", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_rt_runtime", COMPOSE, STRING_OR_NUMBER)
                .key("cpu_shares", COMPOSE, STRING_OR_NUMBER)
                .key("cpus", COMPOSE, STRING)
                .key("cpuset", COMPOSE, STRING)
                .key("develop", COMPOSE, Keyed.open().orNull())
                .key("device_cgroup_rules", COMPOSE, UNIQUE_STRINGS)
                .key("extends", COMPOSE, Either.of(STRING, extended))
                .key("gpus", COMPOSE, Either.of(STRING, deviceRequests()))
                .key("mem_limit", COMPOSE, STRING)
                .key("mem_reservation", COMPOSE, STRING)
                .key("mem_swappiness", COMPOSE, STRING_OR_NUMBER)
                .key("memswap_limit", COMPOSE, STRING)
                .key("oom_kill_disable", COMPOSE, BOOLEAN)
                .key("pids_limit", COMPOSE, INTEGER)
                .key("platform", COMPOSE, STRING)
                .key("profiles", COMPOSE, UNIQUE_STRINGS)
                .key("pull_policy", COMPOSE, STRING)
                .key("pull_refresh_after", COMPOSE, STRING)
                .key("scale", COMPOSE, INTEGER)
                .key("storage_opt", COMPOSE, Keyed.open())
                .key("uts", COMPOSE, STRING);
    }

    /** The build section. It has no effect in a stack, so its keys get no separate warnings. */
    private static Keyed build() {
        return Keyed.open()
                .key("context", STRING)
                .key("dockerfile", STRING)
                .key("args", LIST_OR_MAP)
                .key("labels", 3, LIST_OR_MAP)
                .key("cache_from", 2, UNIQUE_STRINGS)
                .key("network", 4, STRING)
                .key("target", 4, STRING)
                .key("shm_size", 5, Plain.of(Shape.Type.INTEGER, Shape.Type.STRING))
                .key("extra_hosts", 9, LIST_OR_MAP);
    }

    private static Shape dependencies() {
        Keyed dependency =
                Keyed.lenient().key("condition", STRING).key("restart", BOOLEAN).key("required", BOOLEAN);
        return new MapOf(NAME, dependency.orNull(), true, Optional.empty());
    }

    private static Keyed device() {
        return Keyed.closed()
                .key("source", COMPOSE, STRING)
                .key("target", COMPOSE, STRING)
                .key("permissions", COMPOSE, STRING);
    }

    private static Shape deviceRequests() {
        Keyed request = Keyed.closed()
                .key("driver", STRING)
                .key("count", STRING_OR_NUMBER)
                .key("device_ids", STRINGS)
                .key("capabilities", STRINGS)
                .key("options", LIST_OR_MAP);
        return new ListOf(request, false);
    }

    private static Keyed envFile() {
        return Keyed.closed()
                .required("path", STRING)
                .key("required", BOOLEAN)
                .key("format", Plain.words(List.of("raw")));
    }

    private static Shape fileReferences() {
        Keyed reference = Keyed.lenient()
                .key("source", STRING)
                .key("target", STRING)
                .key("uid", STRING)
                .key("gid", STRING)
                .key("mode", NUMBER.as(Shape.Format.MODE));
        return new ListOf(Either.of(STRING, reference), false);
    }

    private static Keyed credentialSpec() {
        return Keyed.closed().key("config", 8, STRING).key("file", STRING).key("registry", STRING);
    }

    private static Keyed logging() {
        Shape options = MapOf.any(
                Plain.of(Shape.Type.STRING, Shape.Type.NUMBER, Shape.Type.NULL).as(Shape.Format.TEXT));
        return Keyed.closed().key("driver", STRING).key("options", options);
    }

    private static Shape networks() {
        Keyed attachment = Keyed.closed()
                .key("aliases", UNIQUE_STRINGS)
                .key("driver_opts", 13, MapOf.any(STRING_OR_NUMBER))
                .key("ipv4_address", STRING)
                .key("ipv6_address", STRING)
                .key("gw_priority", COMPOSE, NUMBER)
                .key("interface_name", COMPOSE, STRING)
                .key("link_local_ips", COMPOSE, UNIQUE_STRINGS)
                .key("mac_address", COMPOSE, STRING)
                .key("priority", COMPOSE, NUMBER);
        return new MapOf(NAME, Either.of(attachment, Plain.of(Shape.Type.NULL)), true, Optional.empty());
    }

    private static Shape ports() {
        Keyed port = Keyed.closed()
                .key("mode", 2, STRING)
                .key("target", 2, INTEGER)
                .key("published", 2, INTEGER)
                .key("protocol", 2, STRING)
                .key("app_protocol", COMPOSE, STRING)
                .key("host_ip", COMPOSE, STRING)
                .key("prefer", 2, STRING)
                .key("name", COMPOSE, STRING);
        return new ListOf(Either.of(NUMBER.as(Shape.Format.PORTS), STRING.as(Shape.Format.PORTS), port), true);
    }

    private static Shape ulimits() {
        Keyed pair = Keyed.closed().required("soft", INTEGER).required("hard", INTEGER);
        return new MapOf(Pattern.compile("[a-z]+"), Either.of(INTEGER, pair), false, Optional.empty());
    }

    private static Shape volumes() {
        Keyed bind = Keyed.lenient()
                .key("propagation", STRING)
                .key("create_host_path", BOOLEAN)
                .key("recursive", STRING)
                .key("selinux", COMPOSE, STRING);
        Plain size = Plain.of(Shape.Type.INTEGER, Shape.Type.STRING);
        Keyed mount = Keyed.closed()
                .required("type", STRING)
                .key("source", STRING)
                .key("target", STRING)
                .key("read_only", BOOLEAN)
                .key("consistency", STRING)
                .key("bind", bind)
                .key("volume", Keyed.lenient().key("nocopy", BOOLEAN).key("subpath", STRING))
                .key("tmpfs", 6, Keyed.lenient().key("size", size).key("mode", INTEGER.as(Shape.Format.MODE)));
        return new ListOf(Either.of(STRING, mount), false);
    }

    private static Keyed healthcheck() {
        return Keyed.closed()
                .key("test", COMMAND)
                .key("timeout", DURATION)
                .key("interval", DURATION)
                .key("retries", NUMBER)
                .key("start_period", 4, DURATION)
                .key("start_interval", 12, DURATION)
                .key("disable", BOOLEAN);
    }

    private static Keyed deployment() {
        Keyed restart = Keyed.closed()
                .key("condition", STRING)
                .key("delay", DURATION)
                .key("max_attempts", INTEGER)
                .key("window", DURATION);
        Keyed placement = Keyed.closed()
                .key("constraints", STRINGS)
                .key("preferences", 3, new ListOf(Keyed.closed().key("spread", STRING), false))
                .key("max_replicas_per_node", 8, INTEGER);
        return Keyed.closed()
                .key("mode", STRING)
                .key("replicas", INTEGER)
                .key("labels", LIST_OR_MAP)
                .key("update_config", update())
                .key("rollback_config", 7, update())
                .key("resources", resources())
                .key("restart_policy", restart)
                .key("placement", placement)
                .key("endpoint_mode", 2, STRING)
                .orNull();
    }

    private static Keyed resources() {
        Keyed limits = Keyed.closed().key("cpus", STRING).key("memory", STRING).key("pids", 9, INTEGER);
        Keyed spec = Keyed.closed().key("kind", STRING).key("value", NUMBER);
        Keyed reservations = Keyed.closed()
                .key("cpus", STRING)
                .key("memory", STRING)
                .key("generic_resources", 5, new ListOf(Keyed.closed().key("discrete_resource_spec", spec), false))
                .key("devices", COMPOSE, deviceRequests());
        return Keyed.closed().key("limits", limits).key("reservations", reservations);
    }

    private static Keyed update() {
        return Keyed.closed()
                .key("parallelism", INTEGER)
                .key("delay", DURATION)
                .key("failure_action", STRING)
                .key("monitor", DURATION)
                .key("max_failure_ratio", NUMBER)
                .key("order", 4, Plain.words(Vocabulary.UPDATE_ORDER.words()));
    }
}
