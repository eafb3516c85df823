package dev.muster.manager.monitoring.health;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.ShownText;
import dev.muster.manager.text.Words;
import java.util.regex.Pattern;

/**
 * Why a task fails or waits, in an operator's words. Pure.
 *
 * @param stored the reason, with the text that the API and the command give
 * @param text a clause that says all that is known: {@code its health check fails: connection refused}
 * @param brief a few words, for lists that repeat it: {@code health check failed}
 */
public record Cause(Explained stored, String text, String brief) {
    public static final Cause NONE = new Cause(Explained.NONE, "", "");
    private static final int MAX_BRIEF = 60;

    /** Swarm's words before the details, and the digest after a tag. Leaving them out only makes a text shorter. */
    private static final Pattern NOISE =
            Pattern.compile("^no suitable node \\([^)]*\\): |(?<=:[\\w.-]{1,128})@sha256:\\p{XDigit}{64}");

    public static Cause of(Task task) {
        return of(Explained.of(task));
    }

    public static Cause of(Explained error) {
        var text = shortened(error.text());
        var subject = shortened(error.is(Code.UNHEALTHY) ? error.lastLine() : error.subject());
        return new Cause(error, text(error.code(), subject, text), brief(error.code(), subject, text));
    }

    /** On one line, because it becomes a part of sentences. */
    private static String shortened(String text) {
        return ShownText.line(
                Words.shortDigests(NOISE.matcher(text).replaceAll("")).strip());
    }

    private static String text(Code code, String subject, String stored) {
        return switch (code) {
            case EXITED -> "exit code " + subject;
            case UNHEALTHY -> "its health check fails" + (subject.isEmpty() ? "" : ": " + subject);
            case OUT_OF_MEMORY -> "it runs out of memory";
            case HOST_RESTARTED -> "its host or container runtime was restarted";
            case IMAGE_NOT_FOUND -> "cannot find the image " + subject;
            case IMAGE_REFUSED, LOGIN_REFUSED ->
                "the registry refuses the image " + subject + ": it needs a login, or does not exist";
            case COMMAND_NOT_FOUND -> "the image has no command " + subject;
            case COMMAND_NOT_EXECUTABLE -> "the command " + subject + " is not executable";
            case DISK_FULL -> "the disk of the node is full";
            case NO_NODE_AVAILABLE -> "all nodes are down, drained or paused";
            case RESOURCES -> "no node has enough resources: " + stored;
            case MAX_REPLICAS -> "every node that could run it has reached its limit of replicas per node";
            case PORT_IN_USE -> "a port is in use: " + stored;
            case NO_INGRESS -> "it has a published port or a route, but the cluster has no ingress network";
            case CONSTRAINTS_NO_LONGER_MET -> "its node no longer meets its constraints";
            case RESOURCES_NO_LONGER_FREE -> "its node no longer has the resources that it reserves";
            default -> stored;
        };
    }

    private static String brief(Code code, String subject, String stored) {
        return switch (code) {
            case EXITED -> "exit code " + subject;
            case UNHEALTHY -> "health check failed";
            case OUT_OF_MEMORY -> "out of memory";
            case HOST_RESTARTED -> "host restarted";
            case IMAGE_NOT_FOUND -> "image not found";
            case IMAGE_REFUSED, LOGIN_REFUSED -> "image refused";
            case PULL_LIMIT -> "too many pulls";
            case REGISTRY_FAILED -> "registry unreachable";
            case COMMAND_NOT_FOUND -> "command not found";
            case COMMAND_NOT_EXECUTABLE -> "command not executable";
            case MOUNT_FAILED -> "mount failed";
            case NETWORK_FAILED -> "network failed";
            case PORT_CLOSED -> "port closed";
            case DISK_FULL -> "disk full";
            case NO_NODE_AVAILABLE -> "no node is available";
            case CONSTRAINTS -> "no node meets its constraints";
            case RESOURCES -> "insufficient resources";
            case WRONG_PLATFORM -> "wrong platform";
            case PORT_IN_USE -> "port in use";
            case MAX_REPLICAS -> "max replicas per node reached";
            case NODES_UNSUITABLE -> "no suitable node";
            case NO_ADDRESS -> "no address";
            case NO_INGRESS -> "no ingress network";
            case CONSTRAINTS_NO_LONGER_MET, RESOURCES_NO_LONGER_FREE -> "node no longer suitable";
            case NODE_DOWN -> "its node is down";
            case NODE_CHECK_FAILED -> "its node is failing";
            case VOLUME_HELD -> "its volume is held";
            case SECOND_WRITER -> "its data has a writer already";
            case WRONG_DATA -> "its volume lacks its data";
            case VOLUME_ELSEWHERE -> "its volume is unavailable";
            case WAITS_FOR_SERVICE, SERVICE_FAILED, SERVICE_UNAVAILABLE ->
                "waits for " + (subject.isEmpty() ? "a missing service" : subject);
            case PRE_START_FAILED -> "pre_start failed";
            case REQUESTS_FAIL -> "most requests fail";
            case CERTIFICATES_OFF -> "certificates are off";
            case CERTIFICATE_FAILED -> "no new certificate was issued";
            case ROUTE_SECRET -> "the secret " + subject + " must be replaced";
            case NO_PROXY -> "no node serves it";
            case PROXY_FAILED -> "the proxy fails on a node";
            case NO_BACKUP_TARGET -> "there is no backup target";
            default -> stored.length() <= MAX_BRIEF ? stored : stored.substring(0, MAX_BRIEF - 1) + "…";
        };
    }

    public boolean is(Code... codes) {
        return stored.is(codes);
    }

    /** Whether nothing is known but the text. */
    public boolean isUnknown() {
        return is(Code.NONE, Code.OTHER);
    }

    /** Whether it is a wait that ends by itself. */
    boolean isExpected() {
        return is(Code.WAITS_FOR_SERVICE, Code.WAITS_FOR_PRE_START, Code.VOLUME_HELD);
    }

    /** What to do about it for a service of this name. */
    String fix(String service) {
        return switch (stored.code()) {
            case EXITED, UNHEALTHY, PRE_START_FAILED -> "Read its log: muster service logs " + service;
            case CANARY_ERRORS -> "Remove the canaries: muster service rollback " + service;
            case OUT_OF_MEMORY -> "Raise its limit: muster service update --limit-memory SIZE " + service;
            case IMAGE_NOT_FOUND, WRONG_PLATFORM -> "Check the name, the tag and the platform of its image.";
            case IMAGE_REFUSED, PULL_LIMIT ->
                "Add a login: muster registry login " + ImageReference.registryOf(stored.subject());
            case LOGIN_REFUSED -> "Check the cluster's login: muster registry ls";
            case COMMAND_NOT_FOUND, COMMAND_NOT_EXECUTABLE -> "Correct its command, or its image.";
            case PORT_CLOSED -> "Check on which port and address its program listens.";
            case CONSTRAINTS, NO_NODE_AVAILABLE -> "Compare its placement with the nodes: muster node ls";
            case NODE_CHECK_FAILED -> "See the problem of that node.";
            case RESOURCES, MAX_REPLICAS -> "Add a node, or lower the service's requirements.";
            case VOLUME_ELSEWHERE, WRONG_DATA ->
                is(Code.WRONG_DATA) && !stored.subject().startsWith("/")
                        ? "See where its data and its copies are: muster volume status"
                        : "Make its data available, or see the other ways: muster service ps --no-trunc " + service;
            case SECOND_WRITER -> "Change its mounts, its constraints or its labels: muster service update " + service;
            case SERVICE_FAILED, SERVICE_UNAVAILABLE -> "Fix or start the service that it waits for.";
            default -> "See its tasks: muster service ps --no-trunc " + service;
        };
    }
}
