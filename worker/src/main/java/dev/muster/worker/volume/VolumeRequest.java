package dev.muster.worker.volume;

import dev.muster.api.container.MountRules;
import java.util.Map;

/**
 * A request for a volume, which is created if it is missing.
 *
 * @param driver empty: that of the existing volume, or else the local one
 * @param options the driver's options; empty: the options of the existing volume, if there is one
 */
public record VolumeRequest(
        String name, String driver, Map<String, String> options, Map<String, String> labels, boolean anonymous) {
    /** Throws {@link VolumeFailure} if the request is invalid. */
    public VolumeRequest {
        options = Map.copyOf(options);
        labels = Map.copyOf(labels);
        driver = driver.replaceFirst(":latest$", "");
        MountRules.problemOfVolume(name, driver, options).ifPresent(problem -> {
            throw new VolumeFailure(VolumeFailure.Kind.INVALID, problem);
        });
    }

    /** Throws {@link VolumeFailure} if the existing volume has another driver or other options. */
    void requireMatch(Volume found) {
        String difference;
        if (!driver.isEmpty() && !driver.equals(found.driver())) {
            difference = "the driver " + found.driver() + ", but the request specifies " + driver;
        } else if (options.isEmpty() || options.equals(found.options())) {
            return;
        } else if (found.ofPlugin()) {
            // Any option of a plugin may be a secret.
            difference = "other options";
        } else {
            difference = "other options: it has " + MountOptions.withoutPasswords(found.options())
                    + ", but the request has " + MountOptions.withoutPasswords(options);
        }
        throw new VolumeFailure(
                VolumeFailure.Kind.INVALID,
                "volume " + name + " exists with " + difference + ". Remove it, or choose another name");
    }
}
