package dev.muster.manager.dashboard.view.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedService;
import dev.muster.api.Kind;
import dev.muster.api.Timestamps;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.ReleaseText;
import dev.muster.manager.dashboard.form.DifferenceWords;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.chart.ChartMark;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A deploy of a stack, with its result. Pure.
 *
 * @param commit empty if it did not come from a repository
 * @param canary the service whose canaries are on trial; empty if none are
 * @param failed the service that has failed or was rolled back; empty if there is none, or it was removed
 */
public record DeployRow(
        String stack,
        long number,
        Age made,
        String by,
        String commit,
        Mark mark,
        String result,
        String changes,
        String detail,
        String canary,
        String failed) {
    private static final int MAX_RECENT = 6;
    private static final int MAX_NAMED = 2;

    /** The newest deploys of all stacks. */
    public static List<DeployRow> recent(PageModel model) {
        return model.state().objects(Kind.KIND_DEPLOY).values().stream()
                .map(DeployRecord.class::cast)
                .sorted(Comparator.comparing((DeployRecord deploy) ->
                                Timestamps.instant(deploy.getMeta().getCreatedAt()))
                        .thenComparingLong(DeployRecord::getNumber)
                        .reversed())
                .limit(MAX_RECENT)
                .map(deploy -> of(model, deploy))
                .toList();
    }

    static DeployRow of(PageModel model, DeployRecord deploy) {
        var state = model.state();
        String canary = service(deploy, part -> deploy.getResult() == Result.IN_PROGRESS && isOnTrial(state, part));
        return new DeployRow(
                deploy.getStack(),
                deploy.getNumber(),
                model.age(deploy.getMeta().getCreatedAt()),
                deploy.getActor().getName(),
                FollowCalls.shortCommit(deploy.getCommit()),
                ChartMark.markOf(deploy),
                canary.isEmpty() ? Words.capitalized(ReleaseText.result(deploy)) : "On trial",
                changes(deploy),
                canary.isEmpty() ? deploy.getDetail() : canary + " runs it in canaries first",
                canary,
                service(
                        deploy,
                        part -> (part.getResult() == Result.FAILED || part.getResult() == Result.ROLLED_BACK)
                                && state.service(part.getId()).isPresent()));
    }

    /** The result and its detail in one line. The detail of a rollback says what was rolled back. */
    public String outcome() {
        return detail.isEmpty() ? result : mark == Mark.WARN ? detail : result + ": " + detail;
    }

    /** Such as {@code Created 3 services and 1 config. Changed web: image}. */
    private static String changes(DeployRecord deploy) {
        var all = deploy.getChangesList();
        List<String> sentences = new ArrayList<>();
        if (deploy.getRestores() > 0) {
            sentences.add("Back to deploy " + deploy.getRestores());
        }
        // A long list ends in "5 more". The record of what came before the first deploy has only a remark.
        var remarks =
                all.stream().filter(change -> change.matches("\\d+ more|\\(.*")).toList();
        var changed = all.stream()
                .filter(change -> !change.matches("[+-].*") && !remarks.contains(change))
                .map(DeployRow::inWords)
                .toList();
        objects(all, "+").ifPresent(objects -> sentences.add("Created " + objects));
        if (!changed.isEmpty()) {
            sentences.add("Changed " + String.join("; ", changed));
        }
        objects(all, "-").ifPresent(objects -> sentences.add("Removed " + objects));
        remarks.forEach(remark -> sentences.add(remark.endsWith(" more") ? "And " + remark : remark));
        return sentences.isEmpty() ? "No change" : String.join(". ", sentences);
    }

    /** A service is recorded as {@code NAME: KEYS}. */
    private static String inWords(String change) {
        String[] parts = change.split(": ", 2);
        return parts.length == 1 ? change : parts[0] + ": " + DifferenceWords.names(parts[1]);
    }

    /** The objects that are recorded as {@code +SERVICE} or {@code +KIND NAME}: named if they are few, else counted. */
    private static Optional<String> objects(List<String> changes, String sign) {
        var objects = changes.stream()
                .filter(change -> change.startsWith(sign))
                .map(change -> change.substring(1))
                .toList();
        if (objects.size() <= MAX_NAMED) {
            return Optional.of(Words.list(objects)).filter(text -> !text.isEmpty());
        }
        Map<String, Integer> kinds = new LinkedHashMap<>(Map.of("service", 0));
        objects.forEach(
                object -> kinds.merge(object.contains(" ") ? object.split(" ", 2)[0] : "service", 1, Integer::sum));
        return Optional.of(Words.list(kinds.entrySet().stream()
                .filter(kind -> kind.getValue() > 0)
                .map(kind -> Words.count(kind.getValue(), kind.getKey(), kind.getKey() + "s"))
                .toList()));
    }

    private static String service(DeployRecord deploy, Predicate<DeployedService> wanted) {
        return deploy.getServicesList().stream()
                .filter(wanted)
                .map(DeployedService::getName)
                .findFirst()
                .orElse("");
    }

    static boolean isOnTrial(ClusterState state, DeployedService part) {
        return state.service(part.getId())
                .filter(service -> Canaries.isOpen(service) && service.getRevision() == part.getRevision())
                .isPresent();
    }
}
