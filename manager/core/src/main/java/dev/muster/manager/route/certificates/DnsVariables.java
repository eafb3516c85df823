package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.text.LetterCase;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables in the secret of {@code --acme-dns-secret}. Operators can rewrite secrets, so only those of the
 * provider pass, and none that names a file or program of the leader. Immutable.
 */
final class DnsVariables {
    private static final String RESOLVERS = "LEGO_DNS_RESOLVERS";
    private static final String DISABLE_CP = "LEGO_DNS_DISABLE_CP";
    private static final Set<String> GENERAL = Set.of(RESOLVERS, DISABLE_CP, "LEGO_DISABLE_CNAME_SUPPORT");
    private static final Pattern DOCUMENTED = Pattern.compile("- \"([A-Z0-9]+_)");
    private static final Pattern LINE = Pattern.compile("(?:export )?([A-Z0-9_]+)=([\"']?)([^\\x00]*)\\2");
    private static final Pattern FILE = Pattern.compile(".*_(FILE|PATH|DIR|LOCATION|EDGERC)");

    /** Shorter values are numbers and switches. */
    private static final int MIN_HIDDEN = 4;

    private final Map<String, String> values = new HashMap<>();

    /** Lines with other keys. They may be meant for the lego of another manager. */
    private final List<Integer> skipped = new ArrayList<>();

    private final String rule;

    /**
     * @param help what {@code lego dnshelp} prints for the provider. Its lists are incomplete, so prefixes count
     * @throws OrderFailure if a line is not allowed; it is not quoted, since it may be a bare token
     */
    DnsVariables(String secret, String provider, String help) {
        var documented = DOCUMENTED
                .matcher(help)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        if (documented.isEmpty()) {
            throw new OrderFailure(
                    OrderFailure.Kind.TEMPORARY,
                    "--acme-dns needs a provider that `lego dnshelp` lists, other than exec and manual");
        }
        // lego also reads variables with the name of the provider, even if its help lists other ones.
        var prefixes = Stream.concat(documented.stream(), Stream.of(LetterCase.upper(provider) + "_"))
                .distinct()
                .toList();
        rule = " must be KEY=VALUE, with a key that begins with " + String.join(" or ", prefixes)
                + " and does not refer to a file";
        var lines = secret.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            var line = LINE.matcher(lines.get(i));
            var name = line.matches() ? line.group(1) : "";
            if (name.isEmpty() || FILE.matcher(name).matches()) {
                throw new OrderFailure(OrderFailure.Kind.TEMPORARY, ruleOf(i + 1));
            } else if (GENERAL.contains(name) || prefixes.stream().anyMatch(name::startsWith)) {
                values.put(name, line.group(3));
            } else {
                skipped.add(i + 1);
            }
        }
        if (!skipped.isEmpty() && GENERAL.containsAll(values.keySet())) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, ruleOf(skipped.getFirst()));
        }
    }

    private String ruleOf(int line) {
        return "line " + line + " of the secret of --acme-dns-secret" + rule;
    }

    /** For the end of a failure's text: why a line was not passed on. Empty if all were. */
    String hint() {
        return skipped.isEmpty() ? "" : "; " + ruleOf(skipped.getFirst());
    }

    Map<String, String> environment() {
        return Map.copyOf(values);
    }

    /** What lego takes only as options. They are needed where the leader sees other records than the authority. */
    List<String> options() {
        var options = new ArrayList<String>();
        if (values.containsKey(RESOLVERS)) {
            for (var resolver : values.get(RESOLVERS).split(",", -1)) {
                options.add("--dns.resolvers=" + resolver.strip());
            }
        }
        if (values.containsKey(DISABLE_CP)) {
            options.add("--dns.disable-cp=" + values.get(DISABLE_CP));
        }
        return options;
    }

    /** Providers quote credentials in their errors: whole, in a URL, or one out of a list. */
    String hiddenIn(String text) {
        var secrets = values.entrySet().stream()
                .filter(entry -> !GENERAL.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .flatMap(value -> Stream.concat(Stream.of(value), Stream.of(value.split("[,:@\"]"))))
                .filter(value -> value.length() >= MIN_HIDDEN && !value.matches("https?"))
                .flatMap(value -> Stream.of(value, URLEncoder.encode(value, UTF_8)))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return secrets.isEmpty() ? text : text.replaceAll(secrets, "(hidden)");
    }
}
