package dev.muster.docker.image;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.RuntimeFailure;

/** The statuses with which Docker's API reports the failures of image operations. */
final class ImageFailures {
    private ImageFailures() {}

    /** Throws a failure that is not expected. */
    static int status(RuntimeException failure) {
        return switch (failure) {
            case ImageFailure image ->
                switch (image.kind()) {
                    case INVALID_REFERENCE -> 400;
                    case UNAUTHORIZED -> 401;
                    case UNSIGNED -> 403;
                    case NOT_FOUND -> 404;
                    case IN_USE -> 409;
                    case UNREACHABLE -> 503;
                    case WRONG_PLATFORM, CORRUPT, CONFIGURATION, LOCAL -> 500;
                };
            case RuntimeFailure _ -> 503;
            default -> throw failure;
        };
    }
}
