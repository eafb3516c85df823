package dev.muster.stack.schema;

import static dev.muster.stack.schema.FileVersion.COMPOSE;
import static dev.muster.stack.schema.Shape.Either.LIST_OR_MAP;
import static dev.muster.stack.schema.Shape.Either.STRING_OR_LIST;
import static dev.muster.stack.schema.Shape.Plain.BOOLEAN;
import static dev.muster.stack.schema.Shape.Plain.STRING;

import dev.muster.stack.schema.Shape.Either;
import dev.muster.stack.schema.Shape.Keyed;
import dev.muster.stack.schema.Shape.ListOf;
import dev.muster.stack.schema.Shape.MapOf;
import dev.muster.stack.schema.Shape.Plain;
import java.util.List;
import java.util.Optional;

/**
 * The schema of stack files, 3.0 to 3.13, and of what the Compose specification adds. A number before a shape is the
 * minor version from which stock stack files have the key; these versions were found by testing Docker's client, key by
 * key. Keys that only the specification has count as one version after the newest.
 */
final class StackSchema {

    private static final Shape OPTIONS = MapOf.any(Plain.STRING_OR_NUMBER);

    static final Keyed SERVICE = ServiceSchema.service();
    static final Shape SERVICES = section(SERVICE, true);

    static final Keyed ROOT = Keyed.closed()
            .key("version", STRING)
            .key("name", COMPOSE, STRING)
            .key("include", COMPOSE, new ListOf(Either.of(STRING, include()), false))
            .key("services", SERVICES)
            .key("networks", section(network(), false))
            .key("volumes", section(volume(), true))
            .key("secrets", 1, section(secret(), true))
            .key("configs", 3, section(config(), true))
            .extensions(4);

    private StackSchema() {}

    private static Shape section(Shape entry, boolean refuseOthers) {
        return new MapOf(ServiceSchema.NAME, entry, refuseOthers, Optional.of(7));
    }

    private static Keyed include() {
        return Keyed.closed()
                .required("path", STRING_OR_LIST)
                .key("project_directory", STRING)
                .key("env_file", STRING_OR_LIST);
    }

    private static Shape network() {
        Keyed subnet = Keyed.closed()
                .key("subnet", STRING)
                .key("ip_range", COMPOSE, STRING)
                .key("gateway", COMPOSE, STRING)
                .key("aux_addresses", COMPOSE, OPTIONS);
        return Keyed.closed()
                .key("name", 5, STRING)
                .key("driver", STRING)
                .key("driver_opts", OPTIONS)
                .key(
                        "ipam",
                        Keyed.closed()
                                .key("driver", STRING)
                                .key("config", new ListOf(subnet, false))
                                .key("options", COMPOSE, OPTIONS))
                .key("external", external(Keyed.closed()))
                .key("internal", BOOLEAN)
                .key("attachable", 2, BOOLEAN)
                .key("labels", LIST_OR_MAP)
                .key("enable_ipv4", COMPOSE, BOOLEAN)
                .key("enable_ipv6", COMPOSE, BOOLEAN)
                .extensions(7)
                .orNull();
    }

    private static Shape volume() {
        return Keyed.closed()
                .key("name", 4, STRING)
                .key("driver", STRING)
                .key("driver_opts", OPTIONS)
                .key("external", external(Keyed.closed()))
                .key("labels", LIST_OR_MAP)
                .key("x-cluster-spec", 7, clusterSpec())
                .extensions(7)
                .orNull();
    }

    private static Shape clusterSpec() {
        var places = new ListOf(Keyed.closed().key("segments", OPTIONS), false);
        var files = Keyed.closed().key("fs_type", STRING).key("mount_flags", new ListOf(STRING, false));
        return Keyed.closed()
                .key("group", STRING)
                .key("availability", STRING)
                .key(
                        "access_mode",
                        Keyed.closed()
                                .key("scope", STRING)
                                .key("sharing", STRING)
                                .key("mount_volume", files.orNull())
                                .key("block_volume", Keyed.closed().orNull()))
                .key(
                        "capacity_range",
                        Keyed.closed()
                                .key("required_bytes", Plain.STRING_OR_NUMBER)
                                .key("limit_bytes", Plain.STRING_OR_NUMBER))
                .key(
                        "accessibility_requirements",
                        Keyed.closed().key("requisite", places).key("preferred", places))
                .key("secrets", new ListOf(Keyed.closed().key("key", STRING).key("secret", STRING), false));
    }

    private static Shape secret() {
        return Keyed.closed()
                .key("name", 5, STRING)
                .key("file", STRING)
                .key("environment", COMPOSE, STRING)
                .key("content", COMPOSE, STRING)
                .key("external", external(Keyed.lenient()))
                .key("labels", LIST_OR_MAP)
                .key("driver", 8, STRING)
                .key("driver_opts", 8, OPTIONS)
                .key("template_driver", 8, STRING)
                .extensions(7);
    }

    private static Shape config() {
        return Keyed.closed()
                .key("name", 5, STRING)
                .key("file", STRING)
                .key("environment", COMPOSE, STRING)
                .key("content", COMPOSE, STRING)
                .key("external", external(Keyed.lenient()))
                .key("labels", LIST_OR_MAP)
                .key("template_driver", 8, STRING)
                .extensions(7);
    }

    private static Shape external(Keyed mapping) {
        return new Either(List.of(BOOLEAN, mapping.key("name", STRING)), true, false);
    }
}
