package dev.muster.node.upgrade;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.UpdateStatus;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the reason in a text that version 0.1.0 or a development build has stored without one. The patterns describe
 * those versions, and do not follow today's wording. Pure.
 */
final class TextReasons {
    private static final String EXIT = "^task: non-zero exit \\(-?\\d+\\)";
    private static final String PULL = "^image (\\S+) from registry \\S+ ";
    private static final String NO_NODE = "^no suitable node \\((?:\\d+ nodes? not available for new tasks; )?";

    /** The first group of the pattern, if it has one, is the subject. */
    private record Rule(Code code, Pattern pattern) {
        Rule(Code code, String pattern) {
            this(code, Pattern.compile(pattern, Pattern.DOTALL));
        }
    }

    private static final List<Rule> ERRORS = List.of(
            new Rule(Code.UNHEALTHY, EXIT + ": dockerexec: unhealthy container(?:: )?(.*)"),
            new Rule(Code.OUT_OF_MEMORY, EXIT + ": out of memory"),
            new Rule(Code.HOST_RESTARTED, EXIT + ": nobody saw"),
            new Rule(Code.EXITED, "^task: non-zero exit \\((-?\\d+)\\)$"),
            new Rule(Code.PRE_START_FAILED, "^(?:pre_start .*has failed: |waits for pre_start, which has failed)"),
            new Rule(Code.WAITS_FOR_PRE_START, "^waits for (?:pre_start$|its replacement)"),
            new Rule(Code.SERVICE_FAILED, "^waits for (\\S+) .*, which has failed"),
            new Rule(Code.SERVICE_UNAVAILABLE, "^waits for (?:\\S+, and there is no service|(\\S+) to be started: )"),
            new Rule(Code.WAITS_FOR_SERVICE, "^waits for (\\S+) "),
            new Rule(Code.DISK_FULL, "(?i)no space left on device"),
            new Rule(Code.LOGIN_REFUSED, "^(?:image (\\S+) )?.*The cluster's login was tried"),
            new Rule(Code.IMAGE_REFUSED, PULL + "access denied"),
            new Rule(Code.PULL_LIMIT, PULL + ".*many registries allow more"),
            new Rule(Code.IMAGE_NOT_FOUND, PULL + "not found"),
            new Rule(Code.IMAGE_NOT_FOUND, "^No such image: (\\S+)"),
            new Rule(Code.REGISTRY_FAILED, PULL + "|^the pull has made no progress|^image \\S+ no data arrives"),
            new Rule(Code.WRONG_PLATFORM, "^image \\S+ has no variant for |" + NO_NODE + "unsupported platform"),
            new Rule(Code.COMMAND_NOT_FOUND, "^`(.+)` (?:is not in the image|not found in \\$PATH)"),
            new Rule(Code.COMMAND_NOT_EXECUTABLE, "^exec: \"(.+)\": permission denied"),
            new Rule(Code.PORT_CLOSED, "^nothing listens on port "),
            new Rule(Code.VOLUME_HELD, "^volume (\\S+) is held for "),
            new Rule(Code.VOLUME_ELSEWHERE, "(?:^|^no suitable node .*[:;] )volumes? ([^ ,]+)[^;]* (?:is|are) on "),
            new Rule(Code.NODE_DOWN, "^its (?:constraints allow only|node has been down|node was lost)"),
            new Rule(Code.PORT_IN_USE, "is in use by a process of this host|^port '|" + NO_NODE + "host-mode port"),
            new Rule(Code.NO_INGRESS, "^service needs ingress network"),
            new Rule(Code.NO_ADDRESS, "^(?:node is missing network|no (?:free )?address in)|" + NO_NODE + "no address"),
            new Rule(Code.CONSTRAINTS, NO_NODE + "scheduling constraints"),
            new Rule(Code.RESOURCES, NO_NODE + "insufficient resources"),
            new Rule(Code.MAX_REPLICAS, NO_NODE + "max replicas"),
            new Rule(Code.NO_NODE_AVAILABLE, "^no suitable node(?: \\(\\d+ nodes? not available for new tasks\\))?$"),
            new Rule(Code.NODES_UNSUITABLE, "^no suitable node"),
            new Rule(Code.CONSTRAINTS_NO_LONGER_MET, "^assigned node no longer meets constraints"),
            new Rule(Code.RESOURCES_NO_LONGER_FREE, "^assigned node no longer has the resources"),
            new Rule(Code.IMAGE_FAILED, "\\b(?:images?|registry|layers?|manifest)\\b"),
            new Rule(Code.MOUNT_FAILED, "\\b(?:mounts?|volumes?)\\b"),
            new Rule(Code.NETWORK_FAILED, "\\b(?:networks?|ports?)\\b"));

    private static final List<Rule> PAUSES = List.of(
            new Rule(Code.ON_REQUEST, " paused on request"),
            new Rule(Code.TASK_FAILED, " of task (\\w+)"),
            new Rule(Code.CANARY_ERRORS, " due to errors: "),
            new Rule(Code.PRE_START_FAILED, ": pre_start "));

    private static final String WAITS = "; it waits for ";

    private TextReasons() {}

    static Explained ofError(String text) {
        return first(ERRORS, text);
    }

    static Explained ofUpdate(UpdateStatus.State state, String text) {
        int waits = text.indexOf(WAITS);
        if (text.isEmpty()) {
            return Explained.NONE;
        } else if (state == UpdateStatus.State.PAUSED || state == UpdateStatus.State.ROLLBACK_PAUSED) {
            return first(PAUSES, text);
        } else if (text.endsWith("a task of this version to run")) {
            return Explained.of(Code.NO_TASK_HAS_RUN, text);
        } else if (waits >= 0) {
            return ofError(text.substring(waits + "; it ".length())).withText(text);
        }
        return Explained.of(text.matches("\\w+ completed; .* failed") ? Code.SOME_TASKS_FAILED : Code.NONE, text);
    }

    private static Explained first(List<Rule> rules, String text) {
        for (var rule : rules) {
            var found = rule.pattern().matcher(text);
            if (found.find()) {
                var subject = found.groupCount() == 0 ? null : found.group(1);
                return Explained.of(rule.code(), subject == null ? "" : subject, text);
            }
        }
        return Explained.of(Code.OTHER, text);
    }
}
