package dev.muster.worker.image.format;

import dev.muster.api.Platform;
import dev.muster.api.text.LetterCase;

/**
 * The platform of an image, with containerd's names: for example amd64 for x86_64. A variant that every processor of
 * the architecture supports counts as no variant.
 */
public record ImagePlatform(String os, String architecture, String variant) {

    /** Creates a platform from the fields of an index or a configuration. Only the OS has a default: Linux. */
    public static ImagePlatform of(String os, String architecture, String variant) {
        String system = os.isEmpty() ? "linux" : LetterCase.lower(os);
        String processor = LetterCase.lower(architecture);
        String kind = LetterCase.lower(variant);
        return switch (processor) {
            case "amd64", "x86_64", "x86-64" -> new ImagePlatform(system, "amd64", kind.equals("v1") ? "" : kind);
            case "386", "i386", "i486", "i586", "i686", "x86" -> new ImagePlatform(system, "386", "");
            case "arm64", "aarch64" ->
                new ImagePlatform(system, "arm64", kind.equals("v8") || kind.equals("8") ? "" : kind);
            case "armhf" -> new ImagePlatform(system, "arm", "v7");
            case "armel" -> new ImagePlatform(system, "arm", "v6");
            case "arm" ->
                new ImagePlatform(system, "arm", kind.isEmpty() ? "v7" : kind.startsWith("v") ? kind : "v" + kind);
            default -> new ImagePlatform(system, processor, kind);
        };
    }

    /** The platform as in node descriptions, which have no variant. */
    public Platform described() {
        return Platform.newBuilder().setOs(os).setArchitecture(architecture).build();
    }

    @Override
    public String toString() {
        return os + "/" + architecture + (variant.isEmpty() ? "" : "/" + variant);
    }
}
