package dev.muster.manager.control.git;

/** A repository cannot be read. The message is for users, and has neither credentials nor contents of files. */
public final class GitFailure extends RuntimeException {

    GitFailure(String message) {
        super(message);
    }
}
