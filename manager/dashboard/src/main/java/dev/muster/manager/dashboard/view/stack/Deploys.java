package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedService;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The history of a stack. Pure.
 *
 * @param rows newest first
 * @param current the number of the deploy that its services run; 0 if they run parts of several
 * @param targets the numbers of the deploys to which it can be rolled back: only those that have succeeded
 * @param previous the one of these that undoes the last deploy; 0 if there is none
 */
public record Deploys(List<DeployRow> rows, long current, List<Long> targets, long previous) {

    static Deploys of(PageModel model, String stack) {
        var all = StackDeploys.of(model.state(), stack);
        if (all.isEmpty()) {
            return new Deploys(List.of(), 0, List.of(), 0);
        }
        var newest = all.getFirst();
        boolean changed = newest.getResult() == Result.SUCCEEDED
                && newest.getServicesList().stream().anyMatch(part -> hasChanged(model.state(), part));
        var targets = all.stream()
                .filter(deploy -> deploy.getResult() == Result.SUCCEEDED)
                .map(DeployRecord::getNumber)
                .filter(number -> changed || number < newest.getNumber())
                .toList();
        // A second rollback goes further back, and not to what the first one has left.
        long undone = newest.getRestores() > 0
                        && newest.getResult() != Result.FAILED
                        && newest.getResult() != Result.ROLLED_BACK
                ? newest.getRestores()
                : newest.getNumber();
        return new Deploys(
                all.stream().map(deploy -> DeployRow.of(model, deploy)).toList(),
                changed ? 0 : current(model.state(), all),
                targets,
                targets.stream().filter(number -> number < undone).findFirst().orElse(0L));
    }

    /** Whether the service has been removed, or has got other tasks, by other means than a deploy. */
    private static boolean hasChanged(ClusterState state, DeployedService part) {
        return state.service(part.getId())
                .filter(service -> service.getRevision() == part.getRevision())
                .isEmpty();
    }

    /** The last success, if later deploys have left nothing but canaries. */
    private static long current(ClusterState state, List<DeployRecord> all) {
        var left = all.stream()
                .takeWhile(deploy -> deploy.getResult() != Result.SUCCEEDED)
                .flatMap(deploy -> deploy.getServicesList().stream())
                .filter(part -> part.getResult() != Result.ROLLED_BACK && !DeployRow.isOnTrial(state, part))
                .map(Deploys::version)
                .toList();
        return all.stream()
                .filter(deploy -> deploy.getResult() == Result.SUCCEEDED)
                .findFirst()
                .filter(deploy -> deploy.getServicesList().stream()
                        .map(Deploys::version)
                        .collect(Collectors.toSet())
                        .containsAll(left))
                .map(DeployRecord::getNumber)
                .orElse(0L);
    }

    private static String version(DeployedService part) {
        return part.getId() + " " + part.getRevision();
    }

    /** The newest deploy, if its canaries are on trial. */
    public Optional<DeployRow> onTrial() {
        return rows.stream().findFirst().filter(row -> !row.canary().isEmpty());
    }
}
