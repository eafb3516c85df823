package dev.muster.manager.dashboard.view.settings;

import dev.muster.api.TrustRule;
import dev.muster.api.image.SigningKeys;
import dev.muster.manager.control.registry.RegistryTrust;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.query.TrustedImages;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules for images that must be signed. Pure.
 *
 * @param warnings where unsigned images can still start
 */
public record TrustView(List<Row> rules, List<String> warnings) {
    /** One rule, with its public keys as {@code pem}. */
    public record Row(String pattern, String keys, String pem, UsedBy users) {}

    public static String pem(TrustRule rule) {
        return rule.getKeysList().stream().map(SigningKeys::pem).collect(Collectors.joining());
    }

    public Status status() {
        return rules.isEmpty()
                ? new Status(Mark.OFF, "No image needs a signature")
                : new Status(
                        warnings.isEmpty() ? Mark.OK : Mark.WARN,
                        "Required for "
                                + Words.few(rules.stream().map(Row::pattern).toList()));
    }

    static TrustView of(PageModel model) {
        var services = TrustedImages.services(model.state(), _ -> true);
        return new TrustView(
                TrustedImages.rules(model.state()).stream()
                        .map(rule -> new Row(
                                rule.getPattern(),
                                SigningKeys.shortIds(rule.getKeysList()),
                                pem(rule),
                                UsedBy.of(services.getOrDefault(rule.getPattern(), Set.of()))))
                        .toList(),
                RegistryTrust.warnings(model.state()));
    }
}
