package dev.muster.manager.dashboard.form;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.text.ShownText;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that a change brings about, as a sentence.
 *
 * @param warns whether clients are affected, or a protection ends
 * @param accept the name that the user has to accept for the change to be made; empty if there is none
 */
public record Effect(String text, boolean warns, String accept) {
    public Effect(String text, boolean warns) {
        this(text, warns, "");
    }

    /** One box is enough for each name. */
    public static List<String> toAccept(List<Effect> effects) {
        return effects.stream()
                .map(Effect::accept)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The managers' list in its order, without the tasks: each plan says more about those. */
    public static List<Effect> of(List<Consequence> consequences) {
        return withTasks(ConsequenceLists.withoutTaskCounts(consequences));
    }

    public static List<Effect> withTasks(List<Consequence> consequences) {
        return consequences.stream().map(Effect::of).toList();
    }

    /** The same for a dialog whose title says that the services are removed. */
    public static List<Effect> ofRemoval(ClusterState state, List<Service> services) {
        return of(ConsequenceLists.without(Consequence.Type.SERVICE_REMOVED, Consequences.ofRemoval(state, services)));
    }

    /** The others begin with a name, which keeps its case. */
    private static Effect of(Consequence consequence) {
        String text = ShownText.line(ConsequenceLists.withAdvice(consequence));
        return new Effect(
                switch (consequence.getType()) {
                    case PORT_CLOSES, PORT_CHANGES, SERVICE_REMOVED -> Words.sentence(text);
                    default -> text + ".";
                },
                consequence.getLoss(),
                consequence.getAccept());
    }

    /** What the form's routes and hooks mean for the start and the end of tasks. */
    public static List<Effect> between(ServiceSpec before, ServiceSpec after) {
        List<Effect> effects = new ArrayList<>();
        if (!Names.of(before).isEmpty() && !RouteLabels.ports(before).equals(RouteLabels.ports(after))) {
            effects.add(
                    new Effect("A task opens the ports of its routes when it starts, so this needs new tasks.", false));
        }
        effects.addAll(HookTables.effects(before, after));
        return effects;
    }
}
