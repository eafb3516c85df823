package dev.muster.api.container;

import dev.muster.api.GenericResource;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The names of the Container Device Interface (CDI): a kind is {@code VENDOR/CLASS}, and a device is {@code KIND=NAME}.
 * Where a kind is asked for, a class alone means any vendor. Pure.
 */
public final class DeviceNames {
    public static final String GPU = "gpu";

    /** The name under which vendors describe all devices of a kind together. */
    public static final String ALL = "all";

    /** As the vendor in a reservation. The generic resources that operators name cannot have a slash. */
    private static final String ANY_VENDOR = "*/";

    private static final String WORD = "[A-Za-z][A-Za-z0-9_.-]{0,99}";
    private static final Pattern KIND = Pattern.compile(WORD + "/" + WORD);
    private static final Pattern NAME = Pattern.compile(KIND + "=[A-Za-z0-9][A-Za-z0-9_.:-]{0,199}");

    private DeviceNames() {}

    public static boolean isKind(String text) {
        return KIND.matcher(text).matches();
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public static String kind(String name) {
        return name.substring(0, Math.max(0, name.indexOf('=')));
    }

    /** The part after the kind. */
    public static String id(String name) {
        return name.substring(name.indexOf('=') + 1);
    }

    public static String classOf(String kind) {
        return kind.substring(kind.indexOf('/') + 1);
    }

    /** Whether the kind is the wanted one, or of the wanted class. */
    public static boolean matches(String wanted, String kind) {
        return wanted.equals(kind) || wanted.equals(classOf(kind));
    }

    /** The generic resource by which this device is reserved. */
    public static GenericResource resource(String name) {
        return GenericResource.newBuilder()
                .setKind(kind(name))
                .setNamed(id(name))
                .build();
    }

    public static GenericResource reservation(String kind, long count) {
        return GenericResource.newBuilder()
                .setKind(isKind(kind) ? kind : ANY_VENDOR + kind)
                .setDiscrete(count)
                .build();
    }

    public static boolean isDevice(GenericResource resource) {
        return resource.getKind().contains("/");
    }

    /** The kind or the class of device that a generic resource is; empty if it is no device. */
    public static Optional<String> kind(GenericResource resource) {
        return isDevice(resource) ? Optional.of(resource.getKind().replace(ANY_VENDOR, "")) : Optional.empty();
    }

    /** The device that a task holds with a generic resource; empty if it is no device. */
    public static Optional<String> name(GenericResource resource) {
        return kind(resource).map(kind -> kind + "=" + resource.getNamed());
    }

    /** Whether generic resources of one kind can meet a reservation of another. */
    public static boolean meets(String resourceKind, String reservedKind) {
        return resourceKind.equals(reservedKind)
                || (reservedKind.startsWith(ANY_VENDOR) && resourceKind.endsWith("/" + classOf(reservedKind)));
    }
}
