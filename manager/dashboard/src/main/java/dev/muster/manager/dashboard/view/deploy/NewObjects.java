package dev.muster.manager.dashboard.view.deploy;

import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.service.Replicas;
import dev.muster.manager.dashboard.view.deploy.PlanView.Field;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The main facts of the objects that a deploy creates. Pure. */
final class NewObjects {
    private NewObjects() {}

    /** None unless the action creates one of the stack's objects. */
    static List<Field> facts(StackAction action, StackSpec stack) {
        if (action.getAction() != StackAction.Action.CREATE) {
            return List.of();
        }
        String name = action.getName();
        Stream<Field> facts = switch (action.getKind()) {
            case KIND_SERVICE ->
                stack.getServicesList().stream()
                        .filter(spec -> spec.getAnnotations().getName().equals(name))
                        .flatMap(NewObjects::service);
            case KIND_CONFIG ->
                stack.getConfigsList().stream()
                        .filter(spec -> spec.getAnnotations().getName().equals(name))
                        .map(spec ->
                                new Field("size", "", Words.count(spec.getData().size(), "byte", "bytes")));
            case KIND_NETWORK ->
                stack.getNetworksList().stream()
                        .filter(spec -> spec.getAnnotations().getName().equals(name) && spec.getInternal())
                        .map(_ -> new Field("internal", "", "true"));
            default -> Stream.empty();
        };
        return facts.filter(fact -> !fact.after().isEmpty()).toList();
    }

    private static Stream<Field> service(ServiceSpec spec) {
        var task = spec.getTask();
        var container = task.getContainer();
        return Stream.of(
                Replicas.isReplicated(spec)
                        ? new Field("replicas", "", Long.toString(Replicas.of(spec)))
                        : new Field("mode", "", String.valueOf(Replicas.mode(spec))),
                list(
                        "ports",
                        spec.getEndpoint().getPortsList().stream()
                                .map(port -> (port.getPublishedPort() == 0 ? "" : port.getPublishedPort() + ":")
                                        + port.getTargetPort())),
                list("networks", task.getNetworksList().stream().map(network -> network.getTarget())),
                list(
                        "mounts",
                        container.getMountsList().stream()
                                .map(mount -> (mount.getSource().isEmpty() ? "" : mount.getSource() + ":")
                                        + mount.getTarget())),
                list("secrets", container.getSecretsList().stream().map(secret -> secret.getSecretName())),
                list("configs", container.getConfigsList().stream().map(config -> config.getConfigName())),
                list("variables", container.getEnvList().stream().map(variable -> variable.split("=", 2)[0])),
                list("constraints", task.getPlacement().getConstraintsList().stream()));
    }

    private static Field list(String name, Stream<String> items) {
        return new Field(name, "", items.collect(Collectors.joining(", ")));
    }
}
