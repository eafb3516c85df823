package dev.muster.stack.load;

import dev.muster.api.container.DeviceNames;
import dev.muster.api.service.Hooks;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.host.DurationText;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.ExtraHost;
import dev.muster.stack.grammar.GoDuration;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Converts one service, which has passed the schema check, to its long form. */
final class ServiceLoader {

    /** Both spellings stay as they are written, so that Docker can read what {@code stack config} prints. */
    static final List<String> HOOKS =
            Hooks.NAMES.stream().flatMap(name -> Stream.of(name, "x-" + name)).toList();

    private static final List<String> LISTS = List.of("dns", "dns_search", "expose", "group_add", "tmpfs");
    private static final List<String> UPDATE_DURATIONS = List.of("delay", "monitor");
    private static final List<String> HEALTH_DURATIONS =
            List.of("interval", "timeout", "start_period", "start_interval");

    private final LoadContext context;
    private final VolumeLoader volumes;

    ServiceLoader(LoadContext context) {
        this.context = context;
        this.volumes = new VolumeLoader(context);
    }

    Value.Mapping load(String name, Value.Mapping written) {
        String path = "services." + name;
        Value.Mapping service = withoutNulls(written);
        for (String key : LISTS) {
            service = service.change(key, Forms::list);
        }
        for (String key : List.of("labels", "sysctls")) {
            service = service.change(key, Forms::labels);
        }
        service = service.change("command", value -> command(value, path + ".command"))
                .change("entrypoint", value -> command(value, path + ".entrypoint"))
                .change("environment", Forms::variables)
                .change("env_file", ServiceLoader::envFiles)
                .change("depends_on", this::dependencies)
                .change("extra_hosts", this::hosts)
                .change("healthcheck", value -> healthcheck((Value.Mapping) value))
                .change("logging", value -> ((Value.Mapping) value).change("options", Forms::labels))
                .change("networks", ServiceLoader::networks)
                .change("ports", value -> Forms.each(value, Ports::expand))
                .change("volumes", value -> Forms.each(value, volumes::load))
                .change("shm_size", Forms::string)
                .change("build", value -> build(value));
        service = service.change("stop_grace_period", ServiceLoader::duration)
                .change("configs", value -> Forms.each(value, item -> Stream.of(fileReference(item))))
                .change("secrets", value -> Forms.each(value, item -> Stream.of(fileReference(item))))
                .change("devices", value -> Forms.each(value, item -> Stream.of(device(item))))
                .change("deploy", value -> deployment((Value.Mapping) value, path + ".deploy"));
        if (context.dialect() == Dialect.SWARM) {
            return service;
        }
        for (String key : List.of("volumes", "secrets", "configs")) {
            service = service.change(key, items -> Forms.distinct(items, Value::bare));
        }
        for (String key : HOOKS) {
            service = service.change(key, steps -> Forms.each(steps, step -> Stream.of(hook(step, path + "." + key))));
        }
        return service.change("ports", ports -> Forms.distinct(ports, Ports::identity));
    }

    private Value hook(Value step, String path) {
        return ((Value.Mapping) step)
                .change("command", value -> command(value, path + ".command"))
                .change("environment", Forms::variables)
                .change("x-timeout", ServiceLoader::duration);
    }

    private static Value.Mapping withoutNulls(Value.Mapping mapping) {
        Value.Mapping result = mapping;
        for (var field : mapping.fields().entrySet()) {
            if (field.getValue().value().isNull()) {
                result = result.without(field.getKey());
            }
        }
        return result;
    }

    private Value command(Value value, String path) {
        if (!(value instanceof Value.Scalar scalar)) {
            return value;
        }
        return checked(
                scalar,
                path,
                line -> new Value.Sequence(
                        scalar.at(),
                        ShellWords.split(line).stream()
                                .map(word -> (Value) Value.Scalar.of(scalar.at(), word))
                                .toList()));
    }

    private Value checked(Value.Scalar scalar, String path, Function<String, Value> parse) {
        try {
            return parse.apply(scalar.text());
        } catch (SyntaxFailure failure) {
            context.problems().add(scalar.at(), path + ": " + failure.getMessage());
            return scalar;
        }
    }

    /** The schema has already checked that the value is a duration. */
    private static Value duration(Value value) {
        return Value.Scalar.of(value.at(), DurationText.compact(GoDuration.parse(((Value.Scalar) value).text())));
    }

    private static Value.Mapping durations(Value.Mapping mapping, List<String> keys) {
        Value.Mapping result = mapping;
        for (String key : keys) {
            result = result.change(key, ServiceLoader::duration);
        }
        return result;
    }

    /** Converts each env file to a mapping with a path and a format; the format of the short form has no name. */
    private static Value envFiles(Value value) {
        List<Value> files = value instanceof Value.Sequence sequence ? sequence.items() : List.of(value);
        return new Value.Sequence(
                value.at(),
                files.stream()
                        .<Value>map(file -> file instanceof Value.Scalar
                                ? Value.Mapping.empty(file.at()).with("path", file)
                                : withFormat((Value.Mapping) file))
                        .toList());
    }

    private static Value.Mapping withFormat(Value.Mapping file) {
        return file.with("format", file.find("format").orElse(Value.Scalar.of(file.at(), EnvFileFormats.COMPOSE)));
    }

    /** A mapping from names to conditions or null. For stock stack files, which have no conditions, a list of names. */
    private Value dependencies(Value value) {
        if (context.dialect() == Dialect.COMPOSE) {
            return value instanceof Value.Sequence names ? byName(names) : value;
        }
        if (!(value instanceof Value.Mapping mapping)) {
            return value;
        }
        List<Value> names = new ArrayList<>();
        mapping.fields().forEach((name, field) -> {
            names.add(Value.Scalar.of(field.key(), name));
            String condition = field.value() instanceof Value.Mapping some ? some.text("condition") : "";
            if (!condition.isEmpty() && !condition.equals("service_started")) {
                context.warnings().add(field.key() + ": the condition " + condition + " has no effect");
            }
        });
        return new Value.Sequence(value.at(), names);
    }

    /** A mapping from the names to null. */
    private static Value.Mapping byName(Value.Sequence names) {
        Map<String, Value.Field> entries = new LinkedHashMap<>();
        for (Value name : names.items()) {
            entries.put(((Value.Scalar) name).text(), new Value.Field(name.at(), Value.Scalar.ofNull(name.at())));
        }
        return new Value.Mapping(names.at(), entries);
    }

    /** {@code SOURCE[:TARGET[:PERMISSIONS]]}. */
    private static Value device(Value value) {
        if (!(value instanceof Value.Mapping mapping)) {
            return value;
        }
        String permissions = mapping.text("permissions");
        String target = mapping.text("target").isEmpty() ? mapping.text("source") : mapping.text("target");
        if (DeviceNames.isName(target) && target.equals(mapping.text("source")) && permissions.matches("(rwm)?")) {
            // As `docker compose config` prints the name of a CDI device.
            return Value.Scalar.of(value.at(), target);
        }
        return Value.Scalar.of(
                value.at(), mapping.text("source") + ":" + target + (permissions.isEmpty() ? "" : ":" + permissions));
    }

    /** Converts to entries {@code host:ip}. The entries of a mapping are in the order of its hosts. */
    private Value hosts(Value value) {
        Value entries = value instanceof Value.Mapping mapping
                ? new Value.Sequence(
                        value.at(),
                        mapping.fields().entrySet().stream()
                                .map(entry -> entry.getKey() + ":"
                                        + ((Value.Scalar) entry.getValue().value()).text())
                                .sorted()
                                .map(entry -> (Value) Value.Scalar.of(value.at(), entry))
                                .toList())
                : value;
        return Forms.each(entries, item -> {
            String text = ((Value.Scalar) item).text();
            try {
                ExtraHost host = ExtraHost.parse(text);
                return Stream.of(Value.Scalar.of(item.at(), host.name() + ":" + host.address()));
            } catch (SyntaxFailure _) {
                context.warnings().add(item.at() + ": ignoring extra host \"" + text + "\": expected NAME:ADDRESS");
                return Stream.empty();
            }
        });
    }

    private static Value healthcheck(Value.Mapping health) {
        return durations(health, HEALTH_DURATIONS).change("test", test -> {
            if (!(test instanceof Value.Scalar line)) {
                return test;
            }
            Value shell = Value.Scalar.of(line.at(), "CMD-SHELL");
            return new Value.Sequence(line.at(), List.of(shell, line));
        });
    }

    private static Value networks(Value value) {
        if (value instanceof Value.Mapping mapping) {
            UnaryOperator<Value> options = attachment ->
                    attachment instanceof Value.Mapping some ? some.change("driver_opts", Forms::labels) : attachment;
            Value.Mapping result = mapping;
            for (String name : mapping.fields().keySet()) {
                result = result.change(name, options);
            }
            return result;
        }
        return byName((Value.Sequence) value);
    }

    private static Value fileReference(Value value) {
        return value instanceof Value.Mapping
                ? value
                : Value.Mapping.empty(value.at()).with("source", value);
    }

    private static Value build(Value value) {
        if (value instanceof Value.Scalar) {
            return Value.Mapping.empty(value.at()).with("context", value);
        }
        return ((Value.Mapping) value)
                .change("args", Forms::variables)
                .change(
                        "additional_contexts",
                        all -> all instanceof Value.Sequence list
                                        && list.texts().count() == list.items().size()
                                ? Forms.labels(all)
                                : all)
                .change("labels", Forms::labels)
                .change(
                        "secrets",
                        all -> all instanceof Value.Sequence
                                ? Forms.each(all, item -> Stream.of(fileReference(item)))
                                : all);
    }

    private Value deployment(Value.Mapping deploy, String path) {
        return deploy.change("labels", Forms::labels)
                .change("update_config", update -> durations((Value.Mapping) update, UPDATE_DURATIONS))
                .change("rollback_config", update -> durations((Value.Mapping) update, UPDATE_DURATIONS))
                .change("restart_policy", restart -> durations((Value.Mapping) restart, List.of("delay", "window")))
                .change(
                        "resources",
                        resources -> ((Value.Mapping) resources)
                                .change("limits", limits -> memory(limits, path + ".resources.limits"))
                                .change("reservations", limits -> memory(limits, path + ".resources.reservations")));
    }

    private Value memory(Value limits, String path) {
        return ((Value.Mapping) limits)
                .change(
                        "memory",
                        size -> checked(
                                (Value.Scalar) size,
                                path + ".memory",
                                text -> Value.Scalar.of(size.at(), Long.toString(ByteSize.parse(text)))));
    }
}
