package dev.muster.manager.simulation;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.TaskState;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.Control;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** The stack shop in a simulated cluster. */
abstract class StackScenario {
    final Simulation cluster = new Simulation(1);
    final Control control = cluster.control();

    @BeforeEach
    void begin() {
        cluster.nodes(2);
        cluster.agents()
                .image("bad", new Behaviour.FailsToStart())
                .image("ends", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE))
                .image("ends-too", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
    }

    static ServiceSpec.Builder service(String name, String image) {
        return Specs.image(Specs.replicated("shop_" + name, 2), image);
    }

    static ServiceSpec.Builder web(String image) {
        var spec = service("web", image);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        return spec;
    }

    void deploy(String password, ServiceSpec.Builder... services) {
        apply(password, services);
        cluster.run(Duration.ofMinutes(2));
    }

    void apply(String password, ServiceSpec.Builder... services) {
        var stack = StackSpec.newBuilder().setNamespace("shop");
        stack.addSecretsBuilder()
                .setData(ByteString.copyFromUtf8(password))
                .getAnnotationsBuilder()
                .setName("shop_key");
        for (var service : services) {
            service.getTaskBuilder()
                    .getContainerBuilder()
                    .addSecretsBuilder()
                    .setSecretName("shop_key")
                    .getFileBuilder()
                    .setName("key");
            stack.addServices(service);
        }
        control.stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setPrune(true)
                        .setResolveImage(ApplyStackRequest.ResolveImage.NEVER)
                        .build());
    }

    RollBackStackResponse rollBack(long to, boolean dryRun, String... accepted) {
        var response = control.stacks()
                .rollBack(RollBackStackRequest.newBuilder()
                        .setName("shop")
                        .setTo(to)
                        .setDryRun(dryRun)
                        .addAllAccepted(List.of(accepted))
                        .build());
        cluster.run(Duration.ofMinutes(2));
        return response;
    }

    /** As stored. */
    List<String> history() {
        return StackDeploys.of(cluster.state(), "shop").reversed().stream()
                .map(deploy -> deploy.getNumber() + " " + ReleaseText.result(deploy))
                .toList();
    }

    List<String> images(String name) {
        return cluster.tasks("shop_" + name).stream()
                .filter(TaskStates::up)
                .map(task ->
                        cluster.state().revision(task).getTask().getContainer().getImage())
                .sorted()
                .toList();
    }

    List<HealthProblem> problems() {
        return control.status().get(GetHealthRequest.getDefaultInstance()).getProblemsList();
    }

    String password(String name) {
        var id = cluster.service("shop_" + name)
                .getSpec()
                .getTask()
                .getContainer()
                .getSecrets(0)
                .getSecretId();
        return cluster.state().secret(id).orElseThrow().getSpec().getData().toStringUtf8();
    }

    void promote() {
        control.services()
                .promote(PromoteServiceRequest.newBuilder().setId("shop_web").build());
        cluster.run(Duration.ofMinutes(1));
    }
}
