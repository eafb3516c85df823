package dev.muster.manager.image.registry;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.CreateServiceResponse;
import dev.muster.api.FeatureLevel;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.proposal.ProposalGate;
import dev.muster.rpc.UserRole;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Objects;
import java.util.Random;

/** A control API over the real reducer, with {@link FakeRegistries}. */
public final class LoginCluster {
    public Instant now = ControlFixture.NOW;
    public final FakeRegistries registries = new FakeRegistries();
    public final LocalLog log = new LocalLog(new ClusterStates());
    public final Control control = TestControl.of(
            new ProposalGate(log, log.states()),
            log.states(),
            registries,
            (_, _, _) -> {},
            _ -> {
                throw new IllegalStateException("nothing is to run");
            },
            ExternalAuthority.NONE,
            () -> now,
            new Random(7),
            new SecureRandom());

    public LoginCluster() {
        log.propose(new ChangeSetBuilder(now, "test")
                .create(Cluster.newBuilder()
                        .setId("c1")
                        .setFeatureLevel(FeatureLevel.CURRENT)
                        .build())
                .build());
    }

    public ClusterState state() {
        return log.states().current();
    }

    public ClusterLogin stored() {
        return Objects.requireNonNull(state().logins().get("r.example"));
    }

    public static SetRegistryLoginRequest.Builder password(String registry, String password) {
        return SetRegistryLoginRequest.newBuilder()
                .setName(registry)
                .setUsername("ci")
                .setPassword(password);
    }

    public static SetRegistryLoginRequest.Builder helper() {
        return SetRegistryLoginRequest.newBuilder().setName("r.example").setHelper("cloud");
    }

    public ClusterLogin login(SetRegistryLoginRequest.Builder request) {
        return control.registries().set(request.build(), UserRole.ADMIN).getLogin();
    }

    public CreateServiceResponse create(String name, String image, String ownAuth) {
        return control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(ControlFixture.spec(name, image))
                        .setRegistryAuth(ownAuth)
                        .setResolveImage(true)
                        .build());
    }
}
