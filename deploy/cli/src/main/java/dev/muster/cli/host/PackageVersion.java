package dev.muster.cli.host;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of a package, {@code RELEASE-DATE.TIME.COMMIT}, in the order of dpkg (deb-version(7), without epochs). */
record PackageVersion(String text) implements Comparable<PackageVersion> {

    private static final Pattern PART = Pattern.compile("([^0-9]*)([0-9]*)");

    /** What {@code muster version} shows, such as 0.1.0. */
    String release() {
        return text.contains("-") ? text.substring(0, text.lastIndexOf('-')) : text;
    }

    boolean isOfCommit(String commit) {
        return text.endsWith("." + commit);
    }

    boolean isAfter(PackageVersion other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(PackageVersion other) {
        int order = compare(release(), other.release());
        return order != 0 ? order : compare(revision(), other.revision());
    }

    private String revision() {
        return text.contains("-") ? text.substring(text.lastIndexOf('-') + 1) : "";
    }

    private static int compare(String left, String right) {
        if (left.isEmpty() && right.isEmpty()) {
            return 0;
        }
        Matcher one = PART.matcher(left);
        Matcher other = PART.matcher(right);
        if (!one.lookingAt() || !other.lookingAt()) {
            throw new IllegalStateException("every text begins with a part");
        }
        for (int i = 0; i < Math.max(one.end(1), other.end(1)); i++) {
            int order = Integer.compare(rank(one.group(1), i), rank(other.group(1), i));
            if (order != 0) {
                return order;
            }
        }
        int order = new BigInteger("0" + one.group(2)).compareTo(new BigInteger("0" + other.group(2)));
        return order != 0 ? order : compare(left.substring(one.end()), right.substring(other.end()));
    }

    /** A tilde comes first, then the end of the text, then letters, then all other characters. */
    private static int rank(String text, int index) {
        if (index >= text.length()) {
            return 0;
        }
        char character = text.charAt(index);
        return character == '~' ? -1 : Character.isLetter(character) ? character : character + 256;
    }

    @Override
    public String toString() {
        return text;
    }
}
