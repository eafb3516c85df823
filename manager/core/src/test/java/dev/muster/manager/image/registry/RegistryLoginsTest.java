package dev.muster.manager.image.registry;

import static dev.muster.manager.image.registry.FakeRegistries.DIGEST;
import static dev.muster.manager.image.registry.FakeRegistries.auth;
import static dev.muster.manager.image.registry.LoginCluster.helper;
import static dev.muster.manager.image.registry.LoginCluster.password;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.CreateServiceResponse;
import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.RemoveRegistryLoginRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.ClusterStateLoader;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.UserRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryLoginsTest {
    private final LoginCluster cluster = new LoginCluster();
    private final FakeRegistries registries = cluster.registries;

    private static String image(CreateServiceResponse created) {
        return created.getService().getSpec().getTask().getContainer().getImage();
    }

    @ParameterizedTest
    @CsvSource({
        "https://R.Example/, r.example",
        "r.example:443/v1/, r.example",
        "http://r.example:5000/v2, r.example:5000",
        "https://index.docker.io/v1/, docker.io",
        "registry-1.docker.io, docker.io",
        "localhost, localhost",
        "[2001:DB8::1]:5000, [2001:db8::1]:5000"
    })
    void spellingsOfOneRegistryAreOneLogin(String spelling, String name) {
        cluster.login(password(name, "old").setNoCheck(true));
        cluster.login(password(spelling, "new").setNoCheck(true));

        assertThat(cluster.state().logins()).containsOnlyKeys(name);
        assertThat(cluster.state().loginFor(name + "/app").orElseThrow().getAuth())
                .isEqualTo(auth(name, "new"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nginx",
                "r.example/team",
                "ci:s3cret@r.example",
                "ftp://r.example",
                "r example.com",
                "<b>.com"
            })
    void refusesWhatIsNoRegistry(String name) {
        assertThatThrownBy(() -> cluster.login(password(name, "right").setNoCheck(true)))
                .hasMessageContaining("specify the registry's host")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aLoginThatFailsItsCheckReplacesNothing() {
        cluster.login(password("r.example", "right"));
        var before = cluster.state().logins();

        assertThatThrownBy(() -> cluster.login(password("r.example", "mistyped-1")))
                .hasMessage("refused: *** is wrong. Nothing was stored");
        assertThatThrownBy(() -> cluster.login(password("far.example", "right")))
                .hasMessageContainingAll("no route to far.example. Nothing was stored", "--no-check");
        assertThatThrownBy(() -> cluster.login(password("r.example", ""))).hasMessageContaining("needs a user name");
        registries.helperGives = "";
        assertThatThrownBy(() -> cluster.login(helper())).hasMessageContaining("the helper failed");
        assertThat(cluster.state().logins()).isEqualTo(before);
    }

    @Test
    void onlyAdminsNameAHelperAndOnlyByItsName() {
        assertThatThrownBy(() -> cluster.control.registries().set(helper().build(), UserRole.OPERATOR))
                .hasMessageContaining("needs the role admin");
        assertThatThrownBy(() -> cluster.login(helper().setHelper("x/../y"))).hasMessageContaining("a helper's name");
        assertThatThrownBy(() -> cluster.login(helper().setUsername("ci"))).hasMessageContaining("specify either");
        assertThat(registries.helperRuns).isZero();
    }

    @Test
    void theCredentialsAreInSnapshotsAndInNoAnswer() {
        var answer = CurrentActor.as(
                Actor.newBuilder().setName("ann").build(), () -> cluster.login(password("r.example", "right")));
        var listed = cluster.control.registries().list(ListRegistryLoginsRequest.getDefaultInstance());
        var loader = new ClusterStateLoader();
        ClusterStateLoader.write(cluster.state(), loader::add);

        assertThat(answer + " " + listed + cluster.state().audit())
                .contains("user: ci", "succeeded_at")
                .doesNotContain("right", auth("r.example", "right"));
        assertThat(loader.load(1).logins().get("r.example")).isEqualTo(cluster.stored());
        assertThat(cluster.stored().getAuth()).isEqualTo(auth("r.example", "right"));
    }

    @Test
    void resolvesWithTheLoginAndKeepsItOutOfTheService() {
        assertThat(cluster.create("before", "r.example/app:1", "").getWarningsList())
                .singleElement()
                .asString()
                .contains("access denied");
        cluster.login(password("r.example", "right"));
        var stack = ApplyStackRequest.newBuilder();
        stack.getStackBuilder().setNamespace("s").addServices(ControlFixture.spec("s_web", "r.example/app:2"));

        cluster.create("web", "r.example/app:1", "");
        cluster.control.stacks().apply(stack.build());

        assertThat(cluster.state().services().toString() + cluster.state().revisions())
                .contains("app:1" + DIGEST, "app:2" + DIGEST)
                .doesNotContain(auth("r.example", "right"));
    }

    @Test
    void aLoginGoesToNoOtherHost() {
        cluster.login(password("r.example", "right"));

        cluster.create("port", "r.example:5000/app", "");
        cluster.create("longer", "r.example.org/app", "");
        cluster.create("path", "team/r.example", "");

        assertThat(registries.sent).containsExactly("", "", "");
    }

    @Test
    void afterARefusalTheServicesOwnCredentialsAreTriedAndThenNone() {
        cluster.login(password("r.example", "right"));
        registries.passwords.put("r.example", "changed");

        assertThat(image(cluster.create("own", "r.example/app", auth("r.example", "changed"))))
                .endsWith(DIGEST);
        assertThat(registries.sent).containsExactly(auth("r.example", "right"), auth("r.example", "changed"));
        assertThat(image(cluster.create("public", "r.example/public", ""))).endsWith(DIGEST);
        assertThat(cluster.create("none", "r.example/app", "").getWarnings(0)).contains("muster registry ls");
    }

    @Test
    void removingNamesTheServicesThatAreLeftWithoutCredentials() {
        long serial = cluster.login(password("r.example", "right")).getSerial();
        cluster.create("needs", "R.example:443/app", "");
        cluster.create("own", "r.example/app", auth("r.example", "right"));
        cluster.create("other", "nginx", "");
        var services = cluster.state().services();
        var request = RemoveRegistryLoginRequest.newBuilder().setName("https://r.example/");
        var logins = cluster.control.registries();

        assertThatThrownBy(() -> logins.remove(request.setSerial(serial + 1).build()))
                .hasMessage("update out of sequence");
        assertThat(logins.remove(request.setSerial(serial).build()).getServicesList())
                .containsExactly("needs");
        assertThatThrownBy(() -> logins.remove(request.build())).hasMessage("login to r.example not found");
        assertThat(cluster.state().services()).isEqualTo(services);
    }
}
