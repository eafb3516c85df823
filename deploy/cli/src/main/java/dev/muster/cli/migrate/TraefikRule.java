package dev.muster.cli.migrate;

import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a rule of Traefik 2 or 3 that has only {@code Host} and {@code PathPrefix}. Used once. */
final class TraefikRule {
    private static final Pattern TOKEN = Pattern.compile("`[^`]*`|\"[^\"]*\"|&&|\\|\\||\\w+|\\S");

    /** Bounds the recursion and the number of alternatives. */
    private static final int MAX_TOKENS = 500;

    private final Deque<String> tokens;

    /** One alternative of a rule. A part that it does not have is empty. */
    record Address(String host, String path) {}

    private TraefikRule(String rule) {
        tokens =
                TOKEN.matcher(rule).results().map(MatchResult::group).collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Throws a {@link SyntaxFailure} with the reason if routes cannot say the same. */
    static List<Address> addresses(String rule) {
        var reader = new TraefikRule(rule);
        require(reader.tokens.size() <= MAX_TOKENS, "its rule is too long");
        List<Address> all = reader.alternatives();
        require(reader.tokens.isEmpty(), "its rule cannot be read");
        require(all.stream().noneMatch(address -> address.host().isEmpty()), "its rule matches any host name");
        return all.stream().distinct().toList();
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new SyntaxFailure(otherwise);
        }
    }

    private List<Address> alternatives() {
        List<Address> all = new ArrayList<>();
        do {
            List<Address> some = matcher();
            while (take("&&")) {
                List<Address> more = matcher();
                some = some.stream()
                        .flatMap(one -> more.stream().map(other -> both(one, other)))
                        .toList();
            }
            all.addAll(some);
        } while (take("||"));
        return all;
    }

    private static Address both(Address one, Address other) {
        require(
                (one.host().isEmpty() || other.host().isEmpty())
                        && (one.path().isEmpty() || other.path().isEmpty()),
                "its rule requires two host names or two paths at once");
        return new Address(one.host() + other.host(), one.path() + other.path());
    }

    private List<Address> matcher() {
        List<Address> all = new ArrayList<>();
        if (take("(")) {
            all.addAll(alternatives());
        } else {
            String name = next();
            boolean host = name.equalsIgnoreCase("Host");
            require(host || name.equalsIgnoreCase("PathPrefix"), "its rule uses " + name);
            require(take("("), "its rule cannot be read");
            do {
                // In a route, a comma would begin an option, and a slash the path.
                String quoted = next();
                require(
                        quoted.matches(host ? "[`\"][^,/]+[`\"]" : "[`\"]/[^,]*[`\"]"),
                        "its rule has the value " + quoted);
                String value = quoted.substring(1, quoted.length() - 1);
                all.add(host ? new Address(LetterCase.lower(value), "") : new Address("", value));
            } while (take(","));
        }
        require(take(")"), "its rule cannot be read");
        return all;
    }

    private String next() {
        require(!tokens.isEmpty(), "its rule is missing or incomplete");
        return tokens.remove();
    }

    private boolean take(String token) {
        return token.equals(tokens.peek()) && tokens.remove(token);
    }
}
