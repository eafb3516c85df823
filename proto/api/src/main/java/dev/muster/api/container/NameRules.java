package dev.muster.api.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.NetworkAttachmentConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rules for the names that go into DNS and into a container's /etc/hosts and /etc/resolv.conf. They are wider than RFC
 * 1123, since names with underscores or letters of any script work there.
 *
 * <p>They are not part of {@link ContainerRules}: they apply to names that are new. A stored service or container with
 * another name still runs.
 */
public final class NameRules {
    /** RFC 1035. */
    private static final int MAX_LENGTH = 253;

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N}_-][\\p{L}\\p{M}\\p{N}_.-]*");

    private static final String PER_TASK =
            ". An alias cannot have placeholders: to name each task, put them into hostname";

    private NameRules() {}

    /** Checks one name; {@code what} says what it is for. */
    public static Optional<String> problem(String what, String name) {
        if (name.length() <= MAX_LENGTH && NAME.matcher(name).matches() && !name.contains("..")) {
            return Optional.empty();
        }
        return Optional.of("invalid " + what + " " + quoted(name) + ": use "
                + (name.length() > MAX_LENGTH
                        ? "at most " + MAX_LENGTH + " characters"
                        : "letters, digits, '-' and '_', with single dots between the parts"));
    }

    /**
     * All problems of a container and its networks.
     *
     * @param spec without placeholders
     */
    public static List<String> problems(ContainerSpec spec, List<NetworkAttachmentConfig> networks) {
        var problems = new ArrayList<String>();
        problems.addAll(each("hostname", Stream.of(spec.getHostname())));
        problems.addAll(each(
                "extra host",
                spec.getHostsList().stream().flatMap(line -> words(line).skip(1))));
        networks.stream()
                .flatMap(network -> network.getAliasesList().stream())
                .forEach(alias -> each("network alias", Stream.of(alias))
                        .forEach(problem -> problems.add(problem + (alias.contains("{{") ? PER_TASK : ""))));
        problems.addAll(problems(spec.getDns()));
        return problems;
    }

    /** The problems of the search domains and options. The domain "." asks for no search at all. */
    public static List<String> problems(DnsConfig dns) {
        var domains = dns.getSearchList().stream().flatMap(NameRules::words).filter(domain -> !domain.equals("."));
        var options = dns.getOptionsList().stream()
                .filter(option -> !option.matches("[\\w: \\t-]*"))
                .map(option ->
                        "invalid DNS option " + quoted(option) + ": expected an option such as rotate or ndots:2");
        return Stream.concat(each("DNS search domain", domains).stream(), options)
                .toList();
    }

    private static List<String> each(String what, Stream<String> names) {
        return names.filter(name -> !name.isEmpty())
                .flatMap(name -> problem(what, name).stream())
                .toList();
    }

    /** One line of these files may have several names. */
    private static Stream<String> words(String line) {
        return Stream.of(line.strip().split("[ \\t]+"));
    }

    private static String quoted(String text) {
        return '"' + text.replaceAll("\\p{Cntrl}", "?") + '"';
    }
}
