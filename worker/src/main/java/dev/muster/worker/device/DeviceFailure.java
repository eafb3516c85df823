package dev.muster.worker.device;

/** A CDI file cannot be read, or a device cannot be given to a container. The message is for users. */
public final class DeviceFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    DeviceFailure(String message) {
        super(message);
    }
}
