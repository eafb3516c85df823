package dev.muster.manager.dashboard.view;

import dev.muster.api.Annotations;

/** To which stack objects belong. Pure. */
public final class Stacks {
    /** The label that names an object's stack. */
    public static final String LABEL = "com.docker.stack.namespace";

    private Stacks() {}

    /** Empty if it belongs to none. */
    public static String of(Annotations annotations) {
        return annotations.getLabelsOrDefault(LABEL, "");
    }
}
