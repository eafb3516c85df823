package dev.muster.manager.dashboard.view;

import dev.muster.manager.dashboard.view.Cause.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the errors that workers and control loops store into an operator's words. They are stored as texts, which
 * Docker's API fixes and which older nodes send too, so they are recognized by patterns. Pure.
 */
final class ErrorTexts {
    private static final int MAX_BRIEF = 60;
    private static final String EXIT = "task: non-zero exit \\((-?\\d+)\\)";
    private static final String PULL = "image (\\S+) from registry (?<subject>\\S+): ";
    private static final String NO_NODE = "no suitable node \\([^)]*\\): ";

    /** The texts may refer to the pattern's groups. The pattern has to match the beginning of the error. */
    private record Rule(Kind kind, Pattern pattern, String text, String brief) {
        Rule(Kind kind, String pattern, String text, String brief) {
            this(kind, Pattern.compile("^" + pattern + ".*", Pattern.DOTALL), text, brief);
        }
    }

    /** The first rule that matches applies. */
    private static final List<Rule> RULES = List.of(
            new Rule(
                    Kind.HEALTH,
                    EXIT + ": dockerexec: unhealthy container(.*)",
                    "its health check fails$2",
                    "health check failed"),
            new Rule(Kind.MEMORY, EXIT + ": out of memory", "it runs out of memory", "out of memory"),
            new Rule(
                    Kind.ELSEWHERE,
                    EXIT + ": nobody saw",
                    "its host or container runtime was restarted",
                    "host restarted"),
            new Rule(Kind.EXIT, EXIT + "$", "exit code $1", "exit code $1"),
            new Rule(
                    Kind.LOGIN,
                    PULL + "access denied",
                    "the registry refuses the image $1: it needs a login, or does not exist",
                    "image refused"),
            new Rule(
                    Kind.LOGIN,
                    PULL + ".*many registries allow more",
                    "the registry $2 limits pulls; a login may raise the limit",
                    "too many pulls"),
            new Rule(Kind.IMAGE, PULL + "not found", "the registry has no image $1", "image not found"),
            new Rule(
                    Kind.ELSEWHERE,
                    PULL + "no trusted TLS",
                    "the node has no trusted TLS connection to the registry $2",
                    "registry not trusted"),
            new Rule(
                    Kind.IMAGE,
                    PULL + "its name cannot be resolved",
                    "the node cannot resolve the name of the registry $2",
                    "registry not found"),
            new Rule(
                    Kind.ELSEWHERE,
                    PULL + "the registry failed",
                    "the registry $2 answers with an error",
                    "registry failed"),
            new Rule(
                    Kind.IMAGE,
                    PULL + ".*this node can reach it",
                    "the node cannot reach the registry $2",
                    "registry unreachable"),
            new Rule(
                    Kind.ELSEWHERE,
                    "(?:the pull has made no progress|image \\S+ no data arrives)",
                    "the download of its image makes no progress",
                    "download stalled"),
            new Rule(Kind.IMAGE, "No such image: (\\S+)", "the node has no image $1", "image not found"),
            new Rule(
                    Kind.IMAGE,
                    "image (\\S+) has no variant for (\\S+), only ([^;]*)",
                    "the image $1 is built for $3, but the node is $2",
                    "wrong platform"),
            new Rule(
                    Kind.COMMAND,
                    "`(.+)` (?:is not in the image|not found in \\$PATH)",
                    "the image has no command $1",
                    "command not found"),
            new Rule(
                    Kind.COMMAND,
                    "exec: \"(.+)\": permission denied",
                    "the command $1 is not executable",
                    "command not executable"),
            new Rule(
                    Kind.MOUNT,
                    "invalid bind mount source, source path not found: ([^;]*)(.*)",
                    "the node has no path $1 to mount$2",
                    "mount not found"),
            new Rule(
                    Kind.PORT,
                    ".*?(port \\S+) is in use by a process of this host",
                    "another process on the node uses the $1",
                    "port in use"),
            new Rule(
                    Kind.PORT,
                    "port '(\\d+)' is already in use by service '([^']*)'",
                    "the service $2 already publishes the port $1",
                    "port in use"),
            new Rule(Kind.PORT, "(nothing listens on port .*)", "$1", "port closed"),
            new Rule(
                    Kind.NETWORK,
                    "(?:node is missing network attachments|no address in network)",
                    "the node got no address in one of its networks, which may be full",
                    "no address"),
            new Rule(
                    Kind.NETWORK,
                    "no free address in (network [^:]*): (.*)",
                    "the $1 has no free address: $2",
                    "no address"),
            new Rule(
                    Kind.NETWORK,
                    "could not attach to network \\S+ (.*)",
                    "the node cannot connect it to a network: $1",
                    "network failed"),
            new Rule(
                    Kind.PORT,
                    "service needs ingress network",
                    "it has a published port or a route, but the cluster has no ingress network",
                    "no ingress network"),
            new Rule(Kind.ELSEWHERE, "(.*no space left on device.*)", "the disk of the node is full", "disk full"),
            new Rule(
                    Kind.DEPENDENCY,
                    "waits for (?<subject>\\S+) to complete, which has failed$",
                    "waits for $1, which has failed",
                    "waits for $1"),
            new Rule(Kind.DEPENDENCY, "(waits for (\\S+), and there is no service.*)", "$1", "waits for $2"),
            new Rule(Kind.DEPENDENCY, "(waits for (?<subject>\\S+) .*)", "$1", "waits for $2"),
            new Rule(Kind.VOLUME, "(volume (?<subject>\\S+) is held for .*)", "its $1", "its volume is held"),
            new Rule(Kind.VOLUME, "(volume (?<subject>\\S+) is on .*)", "its $1", "its volume is elsewhere"),
            new Rule(
                    Kind.VOLUME,
                    NO_NODE + "(volumes? (?<subject>[^ ,]+).* on .*); the volume label",
                    "its $1",
                    "its volume is elsewhere"),
            new Rule(
                    Kind.LABEL,
                    NO_NODE + "(.*no node meets node\\.labels\\.[^!=]+==.*)",
                    "$1",
                    "no node has the label"),
            new Rule(Kind.PLACEMENT, NO_NODE + "(no node meets .*)", "$1", "no node meets its constraints"),
            new Rule(Kind.RESERVATION, NO_NODE + "(.*a task reserves .*)", "$1", "no node has room"),
            new Rule(Kind.IMAGE, NO_NODE + "(.*the image is for .*)", "$1", "wrong platform"),
            new Rule(
                    Kind.PORT,
                    "no suitable node \\([^)]*port already in use[^)]*\\): .*?(port [^;]*)",
                    "the $1 is in use on every node that could run it",
                    "port in use"),
            new Rule(
                    Kind.PLACEMENT,
                    "no suitable node \\([^)]*max replicas per node",
                    "every node that could run it has as many of its tasks as allowed",
                    "limit for each node reached"),
            new Rule(Kind.NETWORK, NO_NODE + "(.*all addresses are in use.*)", "$1", "no address"),
            new Rule(
                    Kind.ELSEWHERE,
                    "no suitable node \\([^)]*missing plugin[^)]*\\): (\\w+ driver [^;]*)$",
                    "no node has the $1",
                    "driver missing"),
            new Rule(Kind.PLACEMENT, NO_NODE + "(.*)", "$1", "no node fits"),
            new Rule(
                    Kind.ELSEWHERE,
                    "no suitable node(?: \\(\\d+ nodes? not available for new tasks\\))?$",
                    "all nodes are down, drained or paused",
                    "no node is available"),
            new Rule(
                    Kind.PLACEMENT,
                    "assigned node no longer meets constraints",
                    "its node no longer meets its constraints",
                    "node no longer fits"),
            new Rule(
                    Kind.RESERVATION,
                    "assigned node no longer has the resources",
                    "its node no longer has what it reserves",
                    "node no longer fits"));

    /** Parts of the texts that are reworded wherever they occur. */
    private record Phrase(Pattern pattern, String text) {
        Phrase(String pattern, String text) {
            this(Pattern.compile(pattern), text);
        }
    }

    private static final List<Phrase> PHRASES = List.of(
            new Phrase(
                    ", and at most (\\S+) (?:is|are) free there",
                    ", but no node that could run it has more than $1 free"),
            new Phrase("which is not free there", "which no node that could run it has free"),
            new Phrase(
                    "what a task reserves is free there, but not all of it on one node",
                    "no single node has all that a task reserves"),
            new Phrase("(\\d)([MG])iB\\b", "$1 $2B"),
            new Phrase("(:[\\w.-]+)@sha256:\\p{XDigit}{64}", "$1"));

    private ErrorTexts() {}

    static Cause of(String error) {
        for (Rule rule : RULES) {
            Matcher found = rule.pattern().matcher(error);
            if (found.matches()) {
                String subject = found.namedGroups().containsKey("subject") ? found.group("subject") : "";
                String text = found.replaceFirst(rule.text()).strip();
                for (Phrase phrase : PHRASES) {
                    text = phrase.pattern().matcher(text).replaceAll(phrase.text());
                }
                return new Cause(
                        rule.kind(), Words.shortDigests(text), found.replaceFirst(rule.brief()), subject, error);
            }
        }
        String brief = error.length() <= MAX_BRIEF ? error : error.substring(0, MAX_BRIEF - 1) + "…";
        return new Cause(Kind.UNKNOWN, error, brief, "", error);
    }
}
