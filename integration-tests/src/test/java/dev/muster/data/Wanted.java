package dev.muster.data;

import dev.muster.cluster.HostDirectories;
import java.util.Locale;

/**
 * A service as its user wants it.
 *
 * @param version of its image
 * @param label by which Docker's client accepts a risk, or empty
 */
record Wanted(Kind kind, Way way, int version, int replicas, boolean startsFirst, boolean otherSource, String label) {
    static Wanted atFirst(Kind kind, Way way) {
        return new Wanted(kind, way, 1, kind == Kind.SEVERAL ? 3 : 1, false, false, "");
    }

    String key() {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    String name() {
        return way.prefix + "_" + key();
    }

    String image() {
        return (kind.hasImageVolume() ? "writer-with-volume:" : "writer:") + version;
    }

    Wanted withOtherImage() {
        return new Wanted(kind, way, 3 - version, replicas, startsFirst, otherSource, label);
    }

    /** One replica becomes two, and three become one. */
    Wanted scaled() {
        return withReplicas(kind == Kind.SEVERAL ? 1 : 2);
    }

    Wanted scaledBack() {
        return withReplicas(atFirst(kind, way).replicas).withLabel("");
    }

    Wanted withReplicas(int number) {
        return new Wanted(kind, way, version, number, startsFirst, otherSource, label);
    }

    Wanted startingFirst() {
        return new Wanted(kind, way, version, replicas, true, otherSource, label);
    }

    Wanted withOtherSource(boolean other) {
        return new Wanted(kind, way, version, replicas, startsFirst, other, "");
    }

    Wanted withLabel(String text) {
        return new Wanted(kind, way, version, replicas, startsFirst, otherSource, text);
    }

    /** The name of its volume, or of its directory. */
    String source() {
        return name() + (otherSource ? "-other" : "-data");
    }

    /** The fields of {@code --mount}, without the target. Empty if it has no mount. */
    String mount(HostDirectories directories) {
        var local = directories.local().resolve(source());
        var volume = "type=volume,source=" + source();
        var readOnly = "type=bind,source=" + local + ",readonly";
        return switch (kind) {
            case NAMED, EXTERNAL, SEVERAL -> volume;
            case IMAGE -> otherSource ? volume : "";
            case ANONYMOUS -> otherSource ? volume : "type=volume";
            case LOCAL, SOCKET -> "type=bind,source=" + local;
            case SHARED -> "type=bind,source=" + directories.shared().resolve(source());
            case DEVICE -> volume + ",volume-opt=type=none,volume-opt=o=bind,volume-opt=device=" + local;
            case NONE, UNCHANGED -> otherSource ? readOnly : "";
            case READONLY -> readOnly;
            case TMPFS -> otherSource ? readOnly : "type=tmpfs";
        };
    }
}
