package dev.muster.manager.control.stack;

import dev.muster.api.AuditEntry;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.HookImages;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.RpcCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Ties a deploy to its preview. The id of a plan is the version of the state, and a hash of the actions, the images,
 * and the versions of what is kept or replaced: a hidden value can change without a change in the actions. Pure.
 */
final class PlanIds {
    private static final int MAX_NAMES = 3;

    private PlanIds() {}

    static String of(ClusterState state, String stack, List<StackAction> actions, List<ServiceSpec> services) {
        return state.version() + "_" + hash(state, stack, actions, services);
    }

    /** Refuses a deploy that names a plan, and would now do something else. */
    static void require(
            ClusterState state, String id, String stack, List<StackAction> actions, List<ServiceSpec> services) {
        if (id.isEmpty() || id.endsWith("_" + hash(state, stack, actions, services))) {
            return;
        }
        if (!id.matches("[0-9]{1,18}_.*")) {
            throw ControlFailure.invalid("not the id of a plan: " + id);
        }
        String users = users(state, stack, actions, Long.parseLong(id.substring(0, id.indexOf('_'))));
        throw new ControlFailure(
                RpcCode.ABORTED,
                "Nothing was deployed: "
                        + (users.isEmpty()
                                ? "the stack " + stack + " or one of its images has changed"
                                : "the stack " + stack + " was changed by " + users)
                        + " since the preview. Check the new preview.");
    }

    private static String hash(
            ClusterState state, String stack, List<StackAction> actions, List<ServiceSpec> services) {
        var text = new StringBuilder(new StoredStack(state, stack).version());
        services.forEach(spec -> text.append(spec.getTask().getContainer().getImage())
                .append(ImageBuilds.id(spec))
                .append(String.join("", HookImages.of(spec).toList())));
        for (var action : actions) {
            // The ids in the actions are new in each run for what is created.
            var id = state.idNamed(action.getKind(), action.getName()).orElse("");
            text.append(List.of(
                    action.getAction(),
                    action.getKind(),
                    action.getName(),
                    id,
                    state.service(id).map(Service::getSpecChangedAfter).orElse(0L)));
        }
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Who has changed the stack or one of these objects after a version of the state. */
    private static String users(ClusterState state, String stack, List<StackAction> actions, long version) {
        Set<String> names = actions.stream().map(StackAction::getName).collect(Collectors.toSet());
        return state.audit().values().stream()
                .filter(entry -> entry.getMeta().getVersion() > version
                        && entry.getResult().isEmpty())
                .filter(entry -> entry.getCategory() == AuditEntry.Category.ACTION)
                .filter(entry -> entry.getSubjectsList().stream()
                        .anyMatch(subject -> subject.getKind() == Kind.KIND_STACK
                                ? subject.getId().equals(stack)
                                : names.contains(subject.getName())))
                .map(entry -> entry.getActor().getName())
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(MAX_NAMES)
                .collect(Collectors.joining(", "));
    }
}
