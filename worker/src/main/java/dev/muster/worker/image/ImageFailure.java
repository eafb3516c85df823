package dev.muster.worker.image;

import dev.muster.api.Reason.Code;
import dev.muster.api.image.RegistryNames;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An image could not be found, fetched or unpacked. The message names the image, the registry, the reason and the
 * remedy.
 */
public final class ImageFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The kind of failure. */
    public enum Kind {
        /** The reference is not well formed. */
        INVALID_REFERENCE,
        /** The registry has no such image. */
        NOT_FOUND,
        /** The registry requires credentials, or rejects the given ones. */
        UNAUTHORIZED,
        /** The registry does not answer, or answers with an error of its own. */
        UNREACHABLE,
        /** The image exists, but not for this node's platform. */
        WRONG_PLATFORM,
        /** The registry's data does not match its digest, is too large, or is not an image. */
        CORRUPT,
        /** The registry's configuration on this host is wrong. */
        CONFIGURATION,
        /** The image cannot be removed: it is in use, or has several names. */
        IN_USE,
        /** A trust rule asks for a signature, and none could be verified. */
        UNSIGNED,
        /** This node could not store or unpack the image. */
        LOCAL
    }

    private final Kind kind;
    private final Duration pause;
    private boolean loginTried;

    public ImageFailure(Kind kind, String message) {
        this(kind, message, null);
    }

    public ImageFailure(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.pause = cause instanceof ImageFailure inner ? inner.pause : Duration.ZERO;
        this.loginTried = cause instanceof ImageFailure inner && inner.loginTried;
    }

    /** A failure for a registry that accepts no requests until the pause is over. */
    public ImageFailure(String message, Duration pause) {
        super(message);
        this.kind = Kind.UNREACHABLE;
        this.pause = pause;
    }

    /** The refusal, although the cluster's login was used. */
    ImageFailure despiteLogin() {
        var failure = new ImageFailure(Kind.UNAUTHORIZED, getMessage() + ". " + RegistryNames.LOGIN_TRIED);
        failure.loginTried = true;
        return failure;
    }

    /** For the status of a task. */
    public Code code() {
        return switch (kind) {
            case NOT_FOUND -> Code.IMAGE_NOT_FOUND;
            case UNAUTHORIZED -> loginTried ? Code.LOGIN_REFUSED : Code.IMAGE_REFUSED;
            case UNREACHABLE -> pause.isZero() ? Code.REGISTRY_FAILED : Code.PULL_LIMIT;
            case WRONG_PLATFORM -> Code.WRONG_PLATFORM;
            case INVALID_REFERENCE, CORRUPT, CONFIGURATION, IN_USE, UNSIGNED, LOCAL -> Code.IMAGE_FAILED;
        };
    }

    /** The minimum wait before a retry can succeed; zero if unknown. */
    public Duration notBefore() {
        return pause;
    }

    public Kind kind() {
        return kind;
    }

    /** True if the same call may succeed later with nothing changed. */
    public boolean temporary() {
        return switch (kind) {
            case UNREACHABLE, LOCAL -> true;
            case INVALID_REFERENCE, NOT_FOUND, UNAUTHORIZED, WRONG_PLATFORM, CORRUPT, CONFIGURATION, IN_USE, UNSIGNED ->
                false;
        };
    }
}
