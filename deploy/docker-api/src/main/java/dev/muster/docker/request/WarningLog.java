package dev.muster.docker.request;

import java.util.List;

/** The place for warnings that Docker's answers have no field for, or that its client does not print. */
public final class WarningLog {
    private static final System.Logger LOG = System.getLogger(WarningLog.class.getName());

    private WarningLog() {}

    public static void write(List<String> warnings) {
        warnings.forEach(warning -> LOG.log(System.Logger.Level.WARNING, "{0}", warning));
    }
}
