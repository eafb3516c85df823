package dev.muster.manager.dashboard;

import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtesettingsPlanGenerated;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a form of the cluster's settings would change. Its button sends the same form again, so what was typed stays in
 * the browser, and no password comes back to it.
 *
 * @param warnings the consequences
 */
record SettingsPlan(String title, List<PlanView.Field> changes, List<String> warnings, String command) {

    /** Shows the plan if the form asks for a review and has not confirmed this very plan. Otherwise saves. */
    Outcome confirm(Form form, Supplier<Outcome> save) {
        var fingerprint = Hashes.of(toString());
        if (form.optional("review").orElse(fingerprint).equals(fingerprint)) {
            return save.get();
        }
        return Html.of(out -> JtesettingsPlanGenerated.render(
                out, null, title, changes, warnings, command, form.text("form"), fingerprint));
    }
}
