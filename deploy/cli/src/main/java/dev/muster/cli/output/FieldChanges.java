package dev.muster.cli.output;

import dev.muster.api.FieldChange;

/** Differences between two specs as readable lines. Pure. */
public final class FieldChanges {

    /** A digest prefix that is long enough to tell two digests apart. */
    private static final int DIGEST = "sha256:".length() + 12;

    private FieldChanges() {}

    /** The line for a change. It begins with a mark for added, removed or changed. */
    public static String line(FieldChange change) {
        String name = change.getField();
        String before = value(change, change.getBefore(), change.getAfter());
        String after = value(change, change.getAfter(), change.getBefore());
        if (change.hasBefore() && change.hasAfter()) {
            return "~ " + name + ": "
                    + (change.getEmptied() ? "emptied" : change.getHidden() ? "changed" : before + " -> " + after);
        }
        String only = change.hasBefore() ? before : after;
        return (change.hasBefore() ? "- " : "+ ") + name + (only.isEmpty() ? "" : ": " + only);
    }

    /** The value to show. An image is shortened to the part that tells it apart from the other image. */
    private static String value(FieldChange change, String value, String other) {
        int digest = value.indexOf('@');
        if (!change.getField().equals("image") || digest < 0) {
            return value;
        }
        String name = value.substring(0, digest);
        boolean enough = !name.equals(other.replaceFirst("@.*", ""));
        return enough ? name : value.substring(0, Math.min(value.length(), digest + 1 + DIGEST));
    }
}
