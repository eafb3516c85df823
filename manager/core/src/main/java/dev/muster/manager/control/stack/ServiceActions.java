package dev.muster.manager.control.stack;

import dev.muster.api.FieldChange;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.service.Replicas;
import dev.muster.manager.consequence.TaskTurnovers;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.difference.Differences;
import java.util.List;
import java.util.regex.Pattern;

/** Describes what a deploy does to services: which fields change, and what becomes of the tasks. Pure. */
record ServiceActions(ClusterState state, Differences differences) {
    /** Muster's own labels, what hooks run, and devices. */
    private static final Pattern AUTOMATION = Pattern.compile(
            "deploy\\.labels\\.muster\\..*|(pre_start|post_start|pre_stop)\\.\\d+\\.(command|image)|(deploy\\.resources\\.reservations\\.)?devices.*");

    /** @param after the service as the deploy leaves it */
    StackAction of(StackAction.Action action, Service after) {
        var result = Stacks.action(action, Kind.KIND_SERVICE, Names.of(after), after.getId());
        switch (action) {
            case CREATE ->
                result.addChanges(FieldChange.newBuilder()
                                .setField("image")
                                .setAfter(
                                        after.getSpec().getTask().getContainer().getImage()))
                        .addAllChanges(automation(after.getSpec()));
            case UPDATE ->
                result.addAllChanges(changes(state.service(after.getId()).orElseThrow(), after));
            case REMOVE, UNCHANGED, UNRECOGNIZED -> {}
        }
        if (action != StackAction.Action.UNCHANGED) {
            TaskTurnovers.of(state, after).ifPresent(result::setTasks);
        }
        return result.build();
    }

    private List<FieldChange> changes(Service before, Service after) {
        return Replicas.sameSpec(before.getSpec(), after.getSpec())
                ? List.of(FieldChange.newBuilder()
                        .setField("update")
                        .setBefore("paused")
                        .setAfter("continues")
                        .build())
                : differences.between(before.getSpec(), after.getSpec());
    }

    /** What the managers will do for a new service: its routes, schedule, canaries, hooks, backups and devices. */
    private List<FieldChange> automation(ServiceSpec spec) {
        return differences.between(ServiceSpec.getDefaultInstance(), spec).stream()
                .filter(change -> AUTOMATION.matcher(change.getField()).matches()
                        || (change.getField().startsWith("volumes.")
                                && change.getAfter().contains("labels.muster.")))
                .toList();
    }
}
