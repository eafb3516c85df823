package dev.muster.http;

/** An error response: a status and a message for the caller. */
public final class HttpFailure extends RuntimeException {

    private final int status;

    /** @param status an HTTP status from 400 to 599 */
    public HttpFailure(int status, String message) {
        super(message);
        if (status < 400 || status > 599) {
            throw new IllegalArgumentException("not an error status: " + status);
        }
        this.status = status;
    }

    public int status() {
        return status;
    }

    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
