package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Dependency;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.ControlFixture;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Services that wait for others: what is refused, and which services get new tasks together. */
class DependencyTest {
    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec.Builder waiting(String name, String... others) {
        var spec = spec(name, "nginx");
        for (var other : others) {
            spec.addDependencies(Dependency.newBuilder().setService(other).setRestart(true));
        }
        return spec;
    }

    private void create(ServiceSpec.Builder spec) {
        fixture.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private Service service(String name) {
        return fixture.state().serviceNamed(name).orElseThrow();
    }

    private void update(String name, Consumer<ServiceSpec.Builder> change) {
        var service = service(name);
        var spec = service.getSpec().toBuilder();
        change.accept(spec);
        fixture.control
                .services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId(name)
                        .setVersion(service.getMeta().getVersion())
                        .setSpec(spec)
                        .build());
    }

    private static void image(ServiceSpec.Builder spec) {
        spec.getTaskBuilder().getContainerBuilder().setImage("nginx:2");
    }

    private List<StackAction> apply(ServiceSpec.Builder... services) {
        var stack = StackSpec.newBuilder().setNamespace("shop");
        for (var service : services) {
            stack.addServices(service);
        }
        return fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setResolveImage(ResolveImage.NEVER)
                        .build())
                .getActionsList();
    }

    @Test
    void aMissingServiceIsNamedUnlessItIsOptional() {
        assertThatThrownBy(() -> create(waiting("web", "db")))
                .hasMessageContaining("the service waits for db, and there is no service of that name");
        create(spec("web", "nginx")
                .addDependencies(Dependency.newBuilder().setService("db").setOptional(true)));
    }

    @Test
    void aServiceWhoseDependencyIsGoneCanStillBeScaled() {
        create(waiting("db"));
        create(waiting("web", "db"));
        fixture.control
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("db").build());
        update("web", spec -> spec.getReplicatedBuilder().setReplicas(5));
        assertThat(service("web").getSpec().getReplicated().getReplicas()).isEqualTo(5);
    }

    @Test
    void aCircleIsRefusedWithItsNames() {
        create(waiting("db"));
        create(waiting("api", "db"));
        create(waiting("web", "api"));
        assertThatThrownBy(() -> update(
                        "db",
                        spec -> spec.addDependencies(Dependency.newBuilder().setService("web"))))
                .hasMessageContaining("services would wait for each other forever: db -> web -> api -> db");
        assertThatThrownBy(() -> apply(waiting("a", "b"), waiting("b", "a")))
                .hasMessageContaining("service a: services would wait for each other forever: a -> b -> a");
        assertThatThrownBy(() -> create(waiting("self", "self"))).hasMessageContaining("self -> self");
    }

    @Test
    void aServiceRestartsWithItsDependencyIfItAsksForThat() {
        create(waiting("db"));
        create(waiting("web", "db"));
        create(waiting("proxy", "web", "db"));
        create(spec("quiet", "nginx").addDependencies(Dependency.newBuilder().setService("db")));
        update("db", spec -> spec.getReplicatedBuilder().setReplicas(5));
        assertThat(service("web").getRevision())
                .as("scaling makes no new tasks")
                .isEqualTo(1);

        update("db", DependencyTest::image);
        assertThat(service("web").getSpec().getTask().getForceUpdate()).isEqualTo(1);
        assertThat(service("web").getRevision()).isEqualTo(2);
        assertThat(service("web").getSpecChangedAfter()).isEqualTo(service("db").getSpecChangedAfter());
        assertThat(service("proxy").getSpec().getTask().getForceUpdate()).isEqualTo(1);
        assertThat(service("quiet").getRevision()).isEqualTo(1);
    }

    @Test
    void aStackIsDeployedInTheOrderInWhichItsServicesStart() {
        create(waiting("outside"));
        apply(waiting("api", "db"), waiting("db"), waiting("web", "api"));
        update(
                "outside",
                spec -> spec.addDependencies(
                        Dependency.newBuilder().setService("db").setRestart(true)));

        var db = waiting("db");
        image(db);
        assertThat(apply(waiting("api", "db"), db, waiting("web", "api")))
                .extracting(StackAction::getName)
                .containsExactly("db", "api", "web", "outside");
        assertThat(List.of("api", "web", "outside"))
                .allMatch(name -> service(name).getSpec().getTask().getForceUpdate() == 1);

        assertThat(apply(waiting("api", "db"), db, waiting("web", "api")))
                .extracting(StackAction::getAction)
                .containsOnly(StackAction.Action.UNCHANGED);
    }
}
