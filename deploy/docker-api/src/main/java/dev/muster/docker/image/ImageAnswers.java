package dev.muster.docker.image;

import dev.muster.http.HttpFailure;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.RuntimeFailure;

/** Translates image failures into errors for Docker's clients. */
final class ImageAnswers {
    private ImageAnswers() {}

    /** An operation that may fail. */
    @FunctionalInterface
    interface Question<T> {
        T ask() throws InterruptedException;
    }

    static <T> T ask(Question<T> question) {
        try {
            return question.ask();
        } catch (ImageFailure failure) {
            throw new HttpFailure(status(failure), String.valueOf(failure.getMessage()));
        } catch (RuntimeFailure failure) {
            throw new HttpFailure(503, String.valueOf(failure.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HttpFailure(503, "the daemon is ending");
        }
    }

    static int status(ImageFailure failure) {
        return switch (failure.kind()) {
            case INVALID_REFERENCE -> 400;
            case UNAUTHORIZED -> 401;
            case NOT_FOUND -> 404;
            case IN_USE -> 409;
            case UNREACHABLE -> 503;
            case WRONG_PLATFORM, CORRUPT, CONFIGURATION, LOCAL -> 500;
        };
    }
}
