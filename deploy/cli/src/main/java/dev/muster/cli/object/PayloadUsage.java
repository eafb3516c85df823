package dev.muster.cli.object;

import dev.muster.api.PayloadUsers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the services that use a secret or config, for lists. Pure. */
final class PayloadUsage {

    /** Maximum number of names in a table cell. */
    private static final int MAX = 3;

    private PayloadUsage() {}

    /** All services. Services that would use the object after a rollback are marked. */
    static String inFull(PayloadUsers users) {
        return String.join(", ", names(users));
    }

    /** As many services as fit into a table cell. */
    static String inShort(PayloadUsers users) {
        List<String> names = names(users);
        return names.stream().limit(MAX).collect(Collectors.joining(", "))
                + (names.size() > MAX ? " and " + (names.size() - MAX) + " more" : "");
    }

    private static List<String> names(PayloadUsers users) {
        return Stream.concat(
                        users.getServicesList().stream(),
                        users.getFormerList().stream().map(name -> name + " (rollback)"))
                .toList();
    }
}
