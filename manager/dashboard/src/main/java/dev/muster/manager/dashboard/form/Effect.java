package dev.muster.manager.dashboard.form;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.label.VolumeLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Something that happens when a form is saved.
 *
 * @param warns whether clients are affected, or a protection ends
 */
public record Effect(String text, boolean warns) {

    /** What a change means for the clients of routes, for hooks and for the data in volumes. */
    public static List<Effect> between(ServiceSpec before, ServiceSpec after) {
        List<Effect> effects = new ArrayList<>(RouteAccess.between(before, after));
        if (!Names.of(before).isEmpty() && !RouteLabels.ports(before).equals(RouteLabels.ports(after))) {
            effects.add(
                    new Effect("A task opens the ports of its routes when it starts, so this needs new tasks.", false));
        }
        effects.addAll(HookTables.effects(before, after));
        for (String volume : DeclaredSettings.volumes(before)) {
            onVolume(
                            volume,
                            DeclaredSettings.volumeLabels(before, volume),
                            DeclaredSettings.volumeLabels(after, volume))
                    .forEach(text -> effects.add(new Effect(text, true)));
        }
        return effects;
    }

    private static List<String> onVolume(String name, Map<String, String> before, Map<String, String> after) {
        List<String> texts = new ArrayList<>();
        if (ends(VolumeLabels.BACKUP, before, after)) {
            texts.add("This service no longer asks for backups of " + name + ".");
        }
        if (ends(VolumeLabels.STANDBY, before, after)) {
            texts.add("This service no longer asks for a standby copy of " + name + ".");
        }
        var kept = VolumeLabels.KEEP.of(after).orElse(Map.of());
        if (VolumeLabels.KEEP.of(before).orElse(Map.of()).entrySet().stream()
                .anyMatch(period -> kept.getOrDefault(period.getKey(), 0) < period.getValue())) {
            texts.add("Backups of " + name + " that the new numbers do not keep will be deleted.");
        }
        if (VolumeLabels.MAY_START_EMPTY.of(after).orElse(false)
                && !VolumeLabels.MAY_START_EMPTY.of(before).orElse(false)) {
            texts.add("A task may then start on another node, where " + name + " is empty.");
        }
        return texts;
    }

    private static boolean ends(Label<?> label, Map<String, String> before, Map<String, String> after) {
        return before.containsKey(label.key()) && !after.containsKey(label.key());
    }
}
