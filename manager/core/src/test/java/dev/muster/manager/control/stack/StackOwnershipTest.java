package dev.muster.manager.control.stack;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Mount;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.StackCheck;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackOwnershipTest {
    private static final String ADVICE = "mark it external, or give it another name";

    private final ControlFixture fixture = new ControlFixture();

    private static StackSpec.Builder stack(String name) {
        return StackSpec.newBuilder().setNamespace(name);
    }

    /** A stack with a network, a secret and a config of this name, and a service that uses them. */
    private static StackSpec.Builder using(String name, String object, String content) {
        var stack = stack(name);
        var data = ByteString.copyFromUtf8(content);
        stack.addNetworksBuilder().getAnnotationsBuilder().setName(object);
        stack.addSecretsBuilder().setData(data).getAnnotationsBuilder().setName(object);
        stack.addConfigsBuilder().setData(data).getAnnotationsBuilder().setName(object);
        var web = spec(name + "_web", "nginx");
        web.getTaskBuilder().addNetworksBuilder().setTarget(object);
        web.getTaskBuilder().getContainerBuilder().addSecretsBuilder().setSecretName(object);
        web.getTaskBuilder().getContainerBuilder().addConfigsBuilder().setConfigName(object);
        return stack.addServices(web);
    }

    private List<String> deploy(StackSpec.Builder stack) {
        var request = ApplyStackRequest.newBuilder().setStack(stack).setPrune(true);
        return fixture.control
                .stacks()
                .apply(request.setResolveImage(ResolveImage.NEVER).build())
                .getWarningsList();
    }

    private void assertRefused(StackSpec.Builder stack, String message) {
        var before = fixture.proposals();
        assertThatThrownBy(() -> deploy(stack)).hasMessage(message);
        assertThat(fixture.proposals()).isEqualTo(before);
    }

    @Test
    void refusesToTakeOverObjectsOfNoStack() {
        fixture.network("db_x");
        fixture.secret("db_x");
        fixture.config("db_x");
        fixture.service(spec("db_web", "nginx"));
        var stack = using("db", "db_x", "new");

        assertRefused(stack, "network db_x exists and is not part of stack db; " + ADVICE);
        assertRefused(stack.clearNetworks(), "secret db_x exists and is not part of stack db; " + ADVICE);
        assertRefused(stack.clearSecrets(), "config db_x exists and is not part of stack db; " + ADVICE);
        assertRefused(
                stack.clearConfigs(),
                "service db_web exists and is not part of stack db; remove it, or give the service or the stack"
                        + " another name");
    }

    @Test
    void namesTheStackThatHasTheObject() {
        deploy(using("a_b", "a_b_c", "same"));

        assertRefused(
                using("a", "a_b_c", "same").clearNetworks(),
                "secret a_b_c exists and is not part of stack a, but of stack a_b; " + ADVICE);
        assertThatThrownBy(() -> deploy(stack("A_B").addServices(spec("A_B_web", "redis"))))
                .hasMessageStartingWith("service a_b_web exists and is not part of stack A_B, but of stack a_b;");
    }

    @Test
    void sharesObjectsWithAChosenNameAndNeverChangesOrRemovesThem() {
        deploy(using("one", "shared", "same"));
        var before = fixture.state();

        assertThat(deploy(using("two", "shared", "same")))
                .hasSize(3)
                .contains("network shared exists and is not part of stack two, but of stack one; it is used unchanged: "
                        + ADVICE);
        assertRefused(
                using("two", "shared", "other"),
                "secret shared exists and is not part of stack two, but of stack one; " + ADVICE);
        deploy(stack("two").addServices(spec("two_web", "nginx")));
        fixture.control
                .stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("two").build());

        assertThat(fixture.state().networks()).isEqualTo(before.networks());
        assertThat(fixture.state().secrets()).isEqualTo(before.secrets());
        assertThat(fixture.state().configs()).isEqualTo(before.configs());
    }

    /** A stack whose service mounts this volume, which the mount labels as the stack's unless it is external. */
    private static StackSpec.Builder mounting(String name, String volume, boolean external) {
        var web = spec(name + "_web", "nginx");
        web.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, name);
        var mount = web.getTaskBuilder().getContainerBuilder().addMountsBuilder();
        mount.setType(Mount.Type.VOLUME).setSource(volume).setTarget("/data");
        if (!external) {
            mount.getVolumeBuilder().putLabels(StackCheck.NAMESPACE_LABEL, name);
        }
        return stack(name).addServices(web);
    }

    @Test
    void refusesAVolumeWhoseNameMeetsThatOfAnotherStack() {
        deploy(mounting("a_b", "a_b_c", false));

        assertRefused(
                mounting("a", "a_b_c", false),
                "volume a_b_c exists and is not part of stack a, but of stack a_b; " + ADVICE);
    }

    @Test
    void sharesAVolumeThatIsExternalOrHasAChosenName() {
        assertThat(deploy(mounting("backup", "a_b_c", false))).isEmpty();
        assertThat(deploy(mounting("a", "a_b_c", true)))
                .singleElement()
                .asString()
                .startsWith("service a_web now shares volume a_b_c with backup_web");
        assertThat(deploy(mounting("a_b", "a_b_c", false))).hasSize(2);
        assertThat(deploy(mounting("report", "a_b_c", false))).hasSize(3);
        assertThat(deploy(mounting("a_b", "a_b_c", false))).isEmpty();
    }

    @Test
    void stacksThatShareAVolumeByAccidentAlreadyAreWarned() {
        deploy(mounting("a_b", "a_b_c", false));
        fixture.service(mounting("a", "a_b_c", false).getServicesBuilder(0));

        assertThat(deploy(mounting("a", "a_b_c", false)))
                .containsExactly("volume a_b_c is also a volume of stack a_b, so both stacks have the same data on a"
                        + " node: " + ADVICE);
    }

    @Test
    void aStackStaysInANetworkThatItsServicesAreIn() {
        fixture.network("db_x");
        deploy(using("db", "db_x", "k").clearNetworks().addExternalNetworks("db_x"));

        assertThat(deploy(using("db", "db_x", "k")))
                .containsExactly("network db_x exists and is not part of stack db; it is used unchanged: " + ADVICE);
    }

    @Test
    void saysThatAnExternalObjectWouldGoWithTheStack() {
        deploy(using("db", "key", "k"));

        assertThat(deploy(using("db", "key", "k").clearSecrets().addExternalSecrets("key")))
                .containsExactly(
                        "secret key is marked external, but is part of stack db: removing the stack removes it");
    }
}
