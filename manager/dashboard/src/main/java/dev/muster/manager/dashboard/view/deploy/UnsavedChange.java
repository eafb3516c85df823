package dev.muster.manager.dashboard.view.deploy;

import dev.muster.api.DeployRecord;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.api.Timestamps;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.dashboard.form.DifferenceWords;
import dev.muster.manager.dashboard.form.FileDifference;
import dev.muster.manager.dashboard.form.StackFileEdit;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a service has that its stack's files have not, so that the next deploy undoes it. Pure.
 *
 * @param text follows the service's name
 * @param lines for the file, as far as they are known
 */
public record UnsavedChange(String service, String text, String lines) {
    private static final int MAX_SERVICES = 100;

    public static List<UnsavedChange> of(ClusterState state, String name) {
        var stack = state.stacks().getOrDefault(name, Stack.getDefaultInstance());
        var inFiles = new HashMap<String, ServiceSpec>();
        StackDeploys.of(state, name).stream()
                .limit(1)
                .map(DeployRecord::getSpec)
                .forEach(spec -> spec.getServicesList().forEach(one -> inFiles.put(Names.of(one), one)));
        stack.getEditedList().forEach(one -> inFiles.put(Names.of(one), one));
        var changes = new ArrayList<UnsavedChange>();
        var services = state.services().values().stream()
                .filter(one -> !name.isEmpty()
                        && !one.getPendingDelete()
                        && StackDeploys.stackOf(one).equals(name))
                .sorted(Comparator.comparing(Names::of))
                .toList();
        var files = new HashMap<StackFile, StackFileEdit>();
        for (var service : services) {
            var inFile = inFiles.get(Names.of(service));
            if (inFile != null) {
                var difference = FileDifference.of(inFile, service.getSpec(), id -> networkName(state, id));
                var fields = difference.fields();
                if (!fields.isEmpty()) {
                    String key = Names.of(service).replaceFirst("^" + Pattern.quote(name + "_"), "");
                    String lines = difference.lines(variable -> sources(stack, files, key, variable));
                    changes.add(new UnsavedChange(
                            Names.of(service), "differs in " + DifferenceWords.names(Words.few(fields)), lines));
                }
            } else if (!inFiles.isEmpty()) {
                changes.add(new UnsavedChange(
                        Names.of(service), "is not in the file: a deploy that prunes removes it", ""));
            } else if (stack.hasMeta() && isChangedSince(state, stack, service)) {
                changes.add(new UnsavedChange(Names.of(service), "was changed after the last deploy", ""));
            }
        }
        var removed = new TreeSet<>(inFiles.keySet());
        services.forEach(service -> removed.remove(Names.of(service)));
        removed.forEach(gone -> changes.add(new UnsavedChange(gone, "was removed, but is still in the file", "")));
        return changes.subList(0, Math.min(changes.size(), MAX_SERVICES));
    }

    /** Later files override earlier ones. A file is parsed only when it is needed, and once. */
    private static List<String> sources(
            Stack stack, Map<StackFile, StackFileEdit> parsed, String service, String variable) {
        for (var file : stack.getFilesList().reversed()) {
            var found = parsed.computeIfAbsent(file, _ -> new StackFileEdit(file.getText()))
                    .variablesIn(service, variable);
            if (found.isPresent()) {
                return found.get();
            }
        }
        return List.of();
    }

    private static String networkName(ClusterState state, String id) {
        return state.network(id)
                .map(Names::of)
                .or(() -> PredefinedNetwork.of(id).map(PredefinedNetwork::word))
                .orElse(id);
    }

    private static boolean isChangedSince(ClusterState state, Stack stack, Service service) {
        return state.revision(service.getId(), service.getRevision())
                // A followed tag makes revisions too.
                .filter(revision -> !revision.getActor().getName().equals(ChangeSetBuilder.MANAGERS.getName()))
                .filter(revision -> Timestamps.instant(revision.getMeta().getCreatedAt())
                        .isAfter(Timestamps.instant(stack.getMeta().getUpdatedAt())))
                .isPresent();
    }
}
