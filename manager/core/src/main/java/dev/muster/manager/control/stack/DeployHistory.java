package dev.muster.manager.control.stack;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedPayload;
import dev.muster.api.DeployedService;
import dev.muster.api.FieldChange;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Service;
import dev.muster.api.Stack;
import dev.muster.api.StackAction;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.monitoring.health.DeployResults;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.StateBounds;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import dev.muster.manager.text.difference.Differences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds a deploy to the history of its stack, in the deploy's change set. Pure. */
record DeployHistory(ClusterState state, ChangeSetBuilder changes, String stack) {
    /** As many as a service keeps revisions, which in turn keep its shared images. */
    private static final int KEPT = 10;

    private static final int MAX_CHANGES = 20;

    /**
     * A deploy that changes nothing is left out, unless it may end the failure of the last one.
     *
     * @param deploy with its spec, and what else only the caller knows
     */
    void add(DeployRecord.Builder deploy, StackPlan.Decided plan) {
        var earlier = new ArrayList<>(StackDeploys.of(state, stack));
        if (earlier.isEmpty()) {
            found().ifPresent(earlier::add);
        }
        var last = earlier.stream().findFirst().map(one -> DeployResults.last(state, one, changes.at()));
        var changed = plan.actions().stream()
                .filter(action -> action.getAction() != StackAction.Action.UNCHANGED)
                .toList();
        if (changed.isEmpty()
                && last.filter(one -> one.getMeta().getVersion() > 0
                                && one.getResult() != Result.ROLLED_BACK
                                && one.getSpec().equals(deploy.getSpec()))
                        .isPresent()) {
            return;
        }
        last.ifPresent(one -> earlier.set(0, one));
        keep(earlier);
        changes.actor().ifPresent(deploy::setActor);
        changed.stream().limit(MAX_CHANGES).map(DeployHistory::describe).forEach(deploy::addChanges);
        if (changed.size() > MAX_CHANGES) {
            deploy.addChanges((changed.size() - MAX_CHANGES) + " more");
        }
        plan.services().forEach(service -> deploy.addServices(part(service, last)));
        plan.actions().stream()
                .filter(action -> action.getKind() == Kind.KIND_SECRET || action.getKind() == Kind.KIND_CONFIG)
                .filter(action -> action.getAction() != StackAction.Action.REMOVE)
                .forEach(action -> deploy.addPayloads(payload(action.getKind(), action.getId(), action.getName())));
        changes.create(numbered(deploy, last.map(DeployRecord::getNumber).orElse(0L) + 1));
    }

    /** A form's change of these services and of the files counts as a deploy, so that a rollback can return to it. */
    void addEdit(Stack sources, List<String> edited) {
        var earlier = new ArrayList<>(StackDeploys.of(state, stack));
        if (earlier.isEmpty()) {
            return;
        }
        var last = DeployResults.last(state, earlier.getFirst(), changes.at());
        earlier.set(0, last);
        keep(earlier);
        var deploy = DeployRecord.newBuilder()
                .setSpec(last.getSpec())
                .setSources(sources)
                .setDismissed(last.getDismissed())
                .addAllPayloads(last.getPayloadsList());
        changes.actor().ifPresent(deploy::setActor);
        last.getServicesList().stream()
                .filter(part -> !edited.contains(part.getName()))
                .forEach(deploy::addServices);
        for (var spec : deploy.getSpecBuilder().getServicesBuilderList()) {
            var name = spec.getAnnotations().getName();
            var service = state.serviceNamed(name);
            if (service.isPresent() && edited.contains(name)) {
                var now = service.get().getSpec();
                spec.clear().mergeFrom(now);
                deploy.addServices(part(service.get(), Optional.empty()))
                        .addChanges(describe(
                                        name,
                                        new Differences(id -> id, false)
                                                .between(service.get().getPreviousSpec(), now))
                                + " (by a form)");
            }
        }
        changes.create(numbered(deploy, last.getNumber() + 1));
    }

    private DeployRecord numbered(DeployRecord.Builder deploy, long number) {
        return deploy.setId(StackDeploys.id(stack, number))
                .setStack(stack)
                .setNumber(number)
                .build();
    }

    /** Writes the last deploy's result, and deletes the oldest ones, except the last success. */
    private void keep(List<DeployRecord> earlier) {
        int kept = StateBounds.hasHeadroom(state) ? KEPT - 1 : 1;
        var success = earlier.stream()
                .filter(one -> one.getResult() == Result.SUCCEEDED)
                .findFirst();
        earlier.stream()
                .skip(kept)
                .filter(one -> !success.equals(Optional.of(one)))
                .forEach(changes::delete);
        earlier.stream().findFirst().ifPresent(changes::createOrUpdate);
    }

    /** What was deployed without a record, as by Docker's client, so that the first recorded deploy can be undone too. */
    private Optional<DeployRecord> found() {
        var deploy = DeployRecord.newBuilder().addChanges("(the stack before its first recorded deploy)");
        deploy.getSpecBuilder().setNamespace(stack);
        for (var service : state.services().values()) {
            if (!service.getPendingDelete() && StackDeploys.stackOf(service).equals(stack)) {
                deploy.addServices(part(service, Optional.empty()));
                deploy.getSpecBuilder().addServices(service.getSpec());
            }
        }
        Stream.concat(state.secrets().values().stream(), state.configs().values().stream())
                .map(Payload::new)
                .filter(one -> StackCheck.in(stack, one.annotations())
                        && !Names.isEarlierVersion(one.annotations().getName()))
                .forEach(one -> deploy.addPayloads(payload(
                        one.key().kind(), one.key().id(), one.annotations().getName())));
        Optional.ofNullable(state.stacks().get(stack))
                .ifPresent(files -> deploy.setSources(files).setActor(files.getActor()));
        return Optional.of(numbered(deploy, 1)).filter(one -> one.getServicesCount() > 0);
    }

    private static DeployedPayload payload(Kind kind, String id, String name) {
        return DeployedPayload.newBuilder()
                .setKind(kind)
                .setId(id)
                .setName(name)
                .build();
    }

    /** A service that has succeeded as it is has nothing to do with the result of this deploy. */
    private DeployedService part(Service service, Optional<DeployRecord> last) {
        var stored = state.service(service.getId());
        boolean same = stored.filter(one -> Replicas.sameSpec(one.getSpec(), service.getSpec()))
                .isPresent();
        boolean settled = same
                && last.stream()
                        .flatMap(deploy -> deploy.getServicesList().stream())
                        .anyMatch(part -> part.getId().equals(service.getId())
                                && part.getRevision() == service.getRevision()
                                && part.getResult() == Result.SUCCEEDED);
        return DeployedService.newBuilder()
                .setId(service.getId())
                .setName(Names.of(service))
                .setRevision(service.getRevision())
                .setImage(StackDeploys.image(service.getSpec()))
                .setSharedImage(
                        !SharedImages.usedBy(state, service.getSpec().getTask().getContainer())
                                .isEmpty())
                .setResult(settled ? Result.SUCCEEDED : Result.IN_PROGRESS)
                .setMigrates(!same
                        && (service.getPreStart().getState() == PreStartStatus.State.DUE
                                || StackRollback.runsOnce(state, service)))
                .build();
    }

    private static String describe(StackAction action) {
        var name = (action.getKind() == Kind.KIND_SERVICE ? "" : ObjectKey.word(action.getKind()) + " ")
                + action.getName();
        return switch (action.getAction()) {
            case CREATE -> "+" + name;
            case REMOVE -> "-" + name;
            case UPDATE, UNCHANGED, UNRECOGNIZED ->
                action.getKind() == Kind.KIND_SERVICE ? describe(name, action.getChangesList()) : name;
        };
    }

    private static String describe(String service, List<FieldChange> changed) {
        var fields = changed.stream().map(FieldChange::getField).toList();
        return fields.isEmpty() ? service : service + ": " + Words.few(fields);
    }

    /** Newest first, with the newest result as it is now, and without the confidential fields. */
    static List<DeployRecord> shown(ClusterState state, String stack, Instant now) {
        var all = new ArrayList<>(StackDeploys.of(state, stack));
        if (!all.isEmpty()) {
            all.set(0, DeployResults.of(state, all.getFirst(), now, _ -> true).deploy());
        }
        return all.stream()
                .map(one -> one.toBuilder().clearSpec().clearSources().build())
                .toList();
    }
}
