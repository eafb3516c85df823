package dev.muster.net.repair;

/**
 * Something that the host lacks.
 *
 * @param check the subject of the check, one word ({@code vxlan})
 * @param problem the description of the problem, as a sentence
 * @param remedy the way to fix the problem, as a sentence
 */
public record PreflightFinding(Severity severity, String check, String problem, String remedy) {
    public enum Severity {
        /** The overlay cannot work. */
        FATAL,
        /** A part of it may not work. */
        WARNING
    }

    @Override
    public String toString() {
        return severity + " " + check + ": " + problem + " " + remedy;
    }

    public void throwIfFatal() {
        if (severity == Severity.FATAL) {
            throw OverlayException.fatal(problem + " " + remedy);
        }
    }
}
