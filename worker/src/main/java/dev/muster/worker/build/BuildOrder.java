package dev.muster.worker.build;

import java.util.List;
import java.util.Map;

/**
 * What to build from a context.
 *
 * @param dockerfile its path in the context
 * @param target empty: the last stage
 * @param hosts lines for /etc/hosts, as NAME:ADDRESS
 * @param flags further options of {@code buildah build}, such as limits
 */
public record BuildOrder(
        String dockerfile,
        String target,
        Map<String, String> arguments,
        Map<String, String> labels,
        NetworkMode network,
        List<String> hosts,
        List<String> flags) {
    /** The network of the RUN steps. */
    public enum NetworkMode {
        BRIDGE,
        HOST,
        NONE
    }
}
