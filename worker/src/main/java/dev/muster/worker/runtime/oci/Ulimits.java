package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.muster.api.Ulimit;
import dev.muster.api.container.KernelRules;
import dev.muster.api.text.LetterCase;
import java.math.BigInteger;
import java.util.List;

/**
 * A process's resource limits, named as in setrlimit(2) without RLIMIT_. The limit for open files is always set. A
 * container would otherwise inherit a high limit from the daemons, and some programs loop over all possible file
 * descriptors or cannot use those above 1024.
 */
public final class Ulimits {

    public static final String OPEN_FILES = "nofile";

    /** Systemd's defaults for all services; programs that need more raise the soft one themselves. */
    public static final long OPEN_FILES_SOFT = 1024;

    public static final long OPEN_FILES_HARD = 524_288;

    private static final BigInteger UNLIMITED = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);

    private Ulimits() {}

    /** @param openFilesLimit this host's limit */
    static ArrayNode of(List<Ulimit> ulimits, long openFilesLimit) {
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        if (ulimits.stream().noneMatch(each -> each.getName().equalsIgnoreCase(OPEN_FILES))) {
            long hard = Math.min(OPEN_FILES_HARD, openFilesLimit);
            add(result, OPEN_FILES, Math.min(OPEN_FILES_SOFT, hard), hard);
        }
        for (Ulimit each : ulimits) {
            OciProcess.refuse(KernelRules.problem(each));
            add(result, each.getName(), each.getSoft(), KernelRules.hard(each));
        }
        return result;
    }

    private static void add(ArrayNode limits, String name, long soft, long hard) {
        limits.addObject()
                .put("type", "RLIMIT_" + LetterCase.upper(name))
                .put("soft", value(soft))
                .put("hard", value(hard));
    }

    private static BigInteger value(long limit) {
        return limit == -1 ? UNLIMITED : BigInteger.valueOf(limit);
    }
}
