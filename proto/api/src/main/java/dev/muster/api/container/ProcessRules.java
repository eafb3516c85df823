package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rules for the user, the directory and the environment of the process of a container, and for its labels. */
public final class ProcessRules {
    /** The largest id of a user or group. */
    public static final long MAX_ID = Integer.MAX_VALUE;

    private static final int HOSTNAME_LIMIT = 64;
    private static final int OOM_SCORES = 1000;

    private ProcessRules() {}

    public static Optional<String> problemOfHostname(String hostname) {
        return hostname.getBytes(StandardCharsets.UTF_8).length > HOSTNAME_LIMIT
                        || hostname.isBlank()
                        || hostname.chars().anyMatch(Character::isISOControl)
                ? Optional.of("hostname \"" + hostname + "\" must have 1 to " + HOSTNAME_LIMIT + " characters")
                : Optional.empty();
    }

    /** Checks one entry of the environment. A name without "=" unsets the variable. */
    public static Optional<String> problemOfVariable(String entry) {
        return entry.isEmpty() || entry.startsWith("=") || entry.indexOf('\0') >= 0
                ? Optional.of("invalid environment variable '" + entry + "': use NAME=value")
                : Optional.empty();
    }

    /** Checks the working directory, if one is given. */
    public static Optional<String> problemOfDirectory(String directory) {
        return directory.startsWith("/")
                ? Optional.empty()
                : Optional.of("the working directory '" + directory + "' is invalid, it needs to be an absolute path");
    }

    public static Optional<String> problemOfOomScore(long score) {
        return Math.abs(score) <= OOM_SCORES
                ? Optional.empty()
                : Optional.of("invalid value " + score + ", range for oom score adj is [-" + OOM_SCORES + ", "
                        + OOM_SCORES + "]");
    }

    /**
     * Checks "user", "user:group" and additional groups. Numbers must be in range. Names are looked up in the image
     * later.
     */
    public static Optional<String> problemOfUser(String user, List<String> groups) {
        int colon = user.indexOf(':');
        return problemOfId("user", colon < 0 ? user : user.substring(0, colon))
                .or(() -> colon < 0 ? Optional.empty() : problemOfId("group", user.substring(colon + 1)))
                .or(() -> groups.stream()
                        .flatMap(group -> (group.isEmpty() ? no("group", group) : problemOfId("group", group)).stream())
                        .findFirst());
    }

    private static Optional<String> problemOfId(String what, String text) {
        boolean number = !text.isEmpty() && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        boolean tooLarge = number && (text.length() > 10 || Long.parseLong(text) > MAX_ID);
        boolean noName = text.chars().anyMatch(each -> each == ':' || Character.isISOControl(each));
        return tooLarge || noName ? no(what, text) : Optional.empty();
    }

    private static Optional<String> no(String what, String text) {
        return Optional.of("invalid " + what + " \"" + text + "\": use a name, or a number from 0 to " + MAX_ID);
    }

    private static Optional<String> problemOfLabels(Map<String, String> labels) {
        return labels.containsKey("")
                ? Optional.of("invalid label '=" + labels.get("") + "': use NAME=value")
                : Optional.empty();
    }

    static Optional<String> problem(ContainerSpec spec) {
        return spec.getEnvList().stream()
                .flatMap(entry -> problemOfVariable(entry).stream())
                .findFirst()
                .or(() -> problemOfLabels(spec.getLabelsMap()))
                .or(() -> spec.getHostname().isEmpty() ? Optional.empty() : problemOfHostname(spec.getHostname()))
                .or(() -> spec.getDir().isEmpty() ? Optional.empty() : problemOfDirectory(spec.getDir()))
                .or(() -> problemOfUser(spec.getUser(), spec.getGroupsList()))
                .or(() -> problemOfOomScore(spec.getOomScoreAdj()));
    }
}
