package dev.muster.manager.dashboard.view.image;

import dev.muster.api.SigningKeys;
import dev.muster.manager.control.registry.RegistryTrust;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.state.TrustedImages;
import java.util.List;
import java.util.Set;

/**
 * The rules for images that must be signed. Pure.
 *
 * @param warnings where unsigned images can still start
 */
public record TrustView(List<Row> rules, List<String> warnings) {
    public record Row(String pattern, String keys, UsedBy users) {}

    static TrustView of(PageModel model) {
        var services = TrustedImages.services(model.state(), _ -> true);
        return new TrustView(
                TrustedImages.rules(model.state()).stream()
                        .map(rule -> new Row(
                                rule.getPattern(),
                                SigningKeys.shortIds(rule.getKeysList()),
                                UsedBy.of(services.getOrDefault(rule.getPattern(), Set.of()))))
                        .toList(),
                RegistryTrust.warnings(model.state()));
    }
}
