package dev.muster.worker.task;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.host.KernelError;
import dev.muster.net.repair.OverlayException;
import dev.muster.worker.csi.CsiFailure;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.secret.SecretFailure;
import dev.muster.worker.volume.VolumeFailure;
import java.time.Duration;

/** A step of a task failed. The message is what users read in the task's error. */
public final class TaskFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Swarm's pause after a temporary failure. */
    static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final boolean temporary;
    private final Duration notBefore;
    private final Code code;
    private final String subject;

    private TaskFailure(String message, boolean temporary, Throwable cause) {
        super(message, cause);
        this.temporary = temporary;
        this.notBefore = cause instanceof ImageFailure image ? image.notBefore() : Duration.ZERO;
        this.subject = "";
        this.code = switch (cause) {
            case ImageFailure image -> image.code();
            case OverlayException overlay -> overlay.isPortInUse() ? Code.PORT_IN_USE : Code.NETWORK_FAILED;
            case VolumeFailure _, CsiFailure _, MountFailure _ -> Code.MOUNT_FAILED;
            default -> Code.OTHER;
        };
    }

    private TaskFailure(Code code, String subject, String message, boolean temporary) {
        super(message);
        this.temporary = temporary;
        this.notBefore = Duration.ZERO;
        this.code = code;
        this.subject = subject;
    }

    static TaskFailure fatal(String message) {
        return fatal(Code.OTHER, message);
    }

    static TaskFailure fatal(Code code, String message) {
        return new TaskFailure(code, "", message, false);
    }

    /** A failure that a retry may fix. */
    public static TaskFailure temporary(String message) {
        return temporary(Code.OTHER, message);
    }

    static TaskFailure temporary(Code code, String message) {
        return new TaskFailure(code, "", message, true);
    }

    static TaskFailure wrongData(String volume, String message, boolean waits) {
        return new TaskFailure(Code.WRONG_DATA, volume, message, waits);
    }

    /** @param image the one that the failed step was to run */
    Explained explained(String image) {
        var text = String.valueOf(getMessage());
        if (KernelError.DISK_FULL.caused(this)) {
            return Explained.of(Code.DISK_FULL, text);
        }
        return getCause() instanceof RuntimeFailure runtime
                ? new Explained(runtime.reason(), text)
                : Explained.of(code, getCause() instanceof ImageFailure ? image : subject, text);
    }

    /** True if the same step may succeed later with nothing changed. */
    public boolean temporary() {
        return temporary;
    }

    /** True if the task waits for the cluster or for its data, so that another node would do no better. */
    boolean waits() {
        return code == Code.WRONG_DATA || (getCause() instanceof CsiFailure csi && csi.waits());
    }

    /** The minimum wait before a retry, if a registry has asked for a pause; otherwise zero. */
    Duration notBefore() {
        return notBefore;
    }

    /** The requested pause, limited by the remaining retry time. After that, another node may do better. */
    static Duration pause(Duration notBefore, Duration remaining) {
        return Durations.min(notBefore.compareTo(RETRY_PAUSE) > 0 ? notBefore : RETRY_PAUSE, remaining);
    }

    /** The one place where failures of the boundaries become failures of tasks. */
    public static TaskFailure of(RuntimeException failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case TaskFailure known -> known;
            case RuntimeFailure runtime -> new TaskFailure(message, runtime.temporary(), runtime);
            case ImageFailure image -> new TaskFailure(message, image.temporary(), image);
            case OverlayException overlay -> new TaskFailure(message, overlay.temporary(), overlay);
            case VolumeFailure volume -> new TaskFailure(message, volume.temporary(), volume);
            case CsiFailure csi -> new TaskFailure(message, true, csi);
            case LogFailure log -> new TaskFailure(message, log.temporary(), log);
            case TemplateFailure template -> new TaskFailure(message, false, template);
            case MountFailure mount -> new TaskFailure(message, true, mount);
            case SecretFailure secret -> new TaskFailure(message, true, secret);
            case JournalFailure journal -> new TaskFailure(message, true, journal);
            default -> new TaskFailure("unexpected failure on the node: " + failure, false, failure);
        };
    }
}
