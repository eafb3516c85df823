package dev.muster.cli.object;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.api.Meta;
import dev.muster.api.PayloadUsers;
import dev.muster.cli.command.Invocation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls for secrets or for configs, whose messages have the same shape but no common type. */
interface PayloadKind {

    /**
     * A secret or a config.
     *
     * @param driver empty for a config
     * @param data empty for a secret
     */
    record Item(
            String id,
            Meta meta,
            Annotations annotations,
            long version,
            String driver,
            ByteString data,
            PayloadUsers users) {
        String name() {
            return annotations.getName();
        }
    }

    /**
     * The result of an update.
     *
     * @param services the names of the services that get the new content, by id
     */
    record Updated(Meta meta, Map<String, String> services) {}

    /** {@code secret} or {@code config}. */
    String word();

    /** Returns the new object's id. The kind reads the content, because a secret may have a driver instead. */
    String create(Invocation invocation, Annotations annotations, Optional<Driver> templating);

    List<Item> list(Invocation invocation);

    Item get(Invocation invocation, String name);

    Updated update(Invocation invocation, Item before, Annotations annotations, ByteString data);

    void remove(Invocation invocation, String name);
}
