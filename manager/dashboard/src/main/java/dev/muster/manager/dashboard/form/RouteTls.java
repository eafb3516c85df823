package dev.muster.manager.dashboard.form;

import dev.muster.api.label.Option;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import java.util.List;

/** The option {@code tls} of a route as two fields of its list of options: the certificate's source, and its secret. */
final class RouteTls {
    private static final String SECRET = "secret";
    private static final String PREFIX = SECRET + ":";
    private static final List<String> SOURCES = List.of("auto", "internal", SECRET, "off");
    private static final List<String> WORDS =
            List.of("Automatic certificate", "The cluster's CA", "From a secret", "None (plain HTTP)");

    private RouteTls() {}

    static Field<String> source(Option<?> tls) {
        return new Field<>(
                tls.name(),
                tls.title(),
                tls.defaultValue(),
                SOURCES,
                options -> value(tls, options).startsWith(PREFIX) ? SECRET : LetterCase.lower(value(tls, options)),
                (options, source) -> {
                    if (!SOURCES.contains(source)) {
                        throw new SyntaxFailure("use one of " + String.join(", ", SOURCES));
                    }
                    var stored = source.equals(SECRET) ? PREFIX : source;
                    return OptionList.with(
                            options, tls, source.equals(tls.defaultValue()) ? List.of() : List.of(stored));
                },
                new Input.Style(Input.Kind.WIDE, "", WORDS, ""));
    }

    static Field<String> secret(Option<?> tls) {
        return Field.<String>text(
                        tls.name() + "-secret",
                        "Secret with the certificate",
                        "",
                        options -> value(tls, options).startsWith(PREFIX)
                                ? value(tls, options).substring(PREFIX.length())
                                : "",
                        (options, name) -> {
                            if (!value(tls, options).startsWith(PREFIX)) {
                                throw new SyntaxFailure("this applies only to a certificate from a secret");
                            }
                            if (!name.isBlank()) {
                                tls.type().parse(tls.name(), PREFIX + name.strip());
                            }
                            return OptionList.with(options, tls, List.of(PREFIX + name.strip()));
                        })
                .styled(Input.Kind.WIDE, "The certificate chain and its key, as PEM")
                .when(tls.name(), SECRET);
    }

    /** Refuses options in which the secret is still to be chosen. */
    static void check(String options) {
        if ((options + ",").contains("=" + PREFIX + ",")) {
            throw new SyntaxFailure("choose the secret that has the certificate");
        }
    }

    private static String value(Option<?> tls, String options) {
        return OptionList.values(options, tls).stream().findFirst().orElse(tls.defaultValue());
    }
}
