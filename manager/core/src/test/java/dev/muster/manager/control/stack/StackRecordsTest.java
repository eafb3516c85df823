package dev.muster.manager.control.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.Annotations;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ConfigSpec;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.api.StackInputs;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.stack.StackTexts;
import org.junit.jupiter.api.Test;

/** The records that are kept of a stack's deployment. */
class StackRecordsTest {
    private static final StackFile FILE = StackFile.newBuilder()
            .setName("shop.yml")
            .setText("configs: {a: {}}")
            .build();

    private final ControlFixture fixture = new ControlFixture();

    private static ApplyStackRequest.Builder deploy() {
        return ApplyStackRequest.newBuilder()
                .setStack(StackSpec.newBuilder()
                        .setNamespace("shop")
                        .addConfigs(ConfigSpec.newBuilder()
                                .setAnnotations(Annotations.newBuilder().setName("shop_a"))
                                .setData(ByteString.copyFromUtf8("a"))))
                .setResolveImage(ResolveImage.NEVER);
    }

    private void apply(String who, ApplyStackRequest.Builder request) {
        CurrentActor.as(
                Actor.newBuilder().setName(who).build(),
                () -> fixture.control.stacks().apply(request.build()));
    }

    private Stack record() {
        return fixture.state().stacks().get("shop");
    }

    @Test
    void theLastDeployIsKeptWithItsFiles() {
        apply("ann", deploy().addFiles(FILE).setDryRun(true));
        assertThat(fixture.state().stacks()).isEmpty();

        apply("ann", deploy().addFiles(FILE));
        assertThat(record().getFilesList()).containsExactly(FILE);
        assertThat(record().getActor().getName()).isEqualTo("ann");

        apply("bob", deploy());
        assertThat(record().getFilesList()).as("of an older deploy").isEmpty();
        assertThat(record().getActor().getName()).isEqualTo("bob");

        fixture.control
                .stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("shop").build());
        assertThat(fixture.state().stacks()).isEmpty();
    }

    @Test
    void filesThatAreTooLargeAreNotKept() {
        apply("ann", deploy().addFiles(FILE.toBuilder().setText("#".repeat(StackTexts.MAX_BYTES + 1))));
        assertThat(record().getFiles(0).getText()).isEmpty();
        assertThat(record().getFiles(0).getLeftOut()).contains("256 kB");
    }

    @Test
    void variablesAreKeptUpToTheirLimit() {
        var inputs = StackInputs.newBuilder().putVariables("A", "1");

        apply("ann", deploy().addFiles(FILE).setInputs(inputs));
        assertThat(record().getInputs()).isEqualTo(inputs.build());

        inputs.putVariables("B", "x".repeat(StackTexts.MAX_BYTES));
        apply("ann", deploy().addFiles(FILE).setInputs(inputs));
        assertThat(record().hasInputs()).isFalse();
    }
}
