package dev.muster.manager.state.write;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;

/** Writes audit entries to the daemon's log, from where they can be shipped. Any thread. */
public final class AuditLog {
    private static final System.Logger LOG = System.getLogger(AuditLog.class.getName());

    private AuditLog() {}

    public static void write(AuditEntry entry) {
        LOG.log(System.Logger.Level.INFO, () -> line(entry));
    }

    /** Values are quoted, so that a name cannot pose as another field. */
    static String line(AuditEntry entry) {
        return String.join(
                " ",
                field("user", entry.getActor().getName()),
                field("from", AuditText.from(entry)),
                field("action", entry.getAction()),
                field("object", AuditText.objects(entry)),
                field("detail", entry.getDetail()),
                field("result", AuditText.result(entry)));
    }

    private static String field(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
