package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.stack.StackView;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.write.CurrentActor;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stack editor does what it has shown, and loses no value without asking. */
class DeploymentTest {
    private static final Actor BOB = Actor.newBuilder().setName("bob").build();

    private final Managers cluster = new Managers();
    private final Deployment deployment = new Deployment(new Calls(cluster.control, HttpCaller.ROOT));
    private final Map<String, String> fields = new HashMap<>(
            Map.of(
                    "stack",
                    "shop",
                    "prune",
                    "1",
                    "variable.PASSWORD",
                    "first",
                    "file",
                    "{services: {web: {image: nginx, secrets: [key], environment: [PASSWORD]}}, secrets: {key: {content: $PASSWORD}}}"));

    private PlanView preview() {
        return deployment.preview(new Form(fields)).plan();
    }

    private void deploy(PlanView plan) {
        var sent = new HashMap<>(fields);
        sent.put("previewed", plan.previewed());
        deployment.deploy(new Form(sent));
    }

    private Service web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow();
    }

    private void addService() {
        var spec = Specs.service("shop_new");
        spec.getAnnotationsBuilder().putLabels("com.docker.stack.namespace", "shop");
        CurrentActor.as(
                BOB,
                () -> cluster.control
                        .services()
                        .create(CreateServiceRequest.newBuilder().setSpec(spec).build()));
    }

    @Test
    void theEditorOffersToCreateTheExternalSecretsThatAreMissing() {
        fields.put(
                "file",
                "{services: {web: {image: nginx, secrets: [a, b]}}, secrets: {a: {external: true}, b: {external: true}}}");
        var secret = Secret.newBuilder().setId("s1");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("a");
        cluster.log.propose(
                new ChangeSetBuilder(cluster.now, "test").create(secret.build()).build());

        assertThat(deployment.preview(new Form(fields)).secrets()).containsExactly("b");
        assertThat(preview()).isEqualTo(PlanView.waiting("The stack needs the secret b."));
    }

    @Test
    void thePreviewWarnsOfConstraintsThatNoNodeMeets() {
        fields.put("file", "{services: {db: {image: nginx, deploy: {placement: {constraints: [node.labels.a==b]}}}}}");

        assertThat(preview().notes())
                .extracting(PlanView.Note::text)
                .contains("service shop_db: no node meets node.labels.a==b: tasks wait until one does");
    }

    @Test
    void aServiceThatThePreviewDidNotNameIsNotRemoved() {
        deploy(preview());
        var plan = preview();
        addService();
        assertThatThrownBy(() -> deploy(plan))
                .hasMessageContaining("the stack shop was changed by bob since the preview");
        assertThat(cluster.state().serviceNamed("shop_new").orElseThrow().getPendingDelete())
                .isFalse();
        assertThat(preview().changes()).extracting(PlanView.Change::name).containsExactly("shop_new");
    }

    @Test
    void norIsItRemovedWithItsStack() {
        deploy(preview());
        var shown =
                new HashMap<>(StackView.of(PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now), "shop", true)
                        .orElseThrow()
                        .fields());
        shown.put("name", "shop");
        addService();
        var actions = new StackActions(new Calls(cluster.control, HttpCaller.ROOT));
        assertThatThrownBy(() -> actions.remove(new Form(shown))).hasMessageContaining("has changed since");
    }

    @Test
    void aHiddenValueThatWasChangedAfterThePreviewIsNotSetBack() {
        deploy(preview());
        fields.put("variable.PASSWORD", "second");
        var plan = preview();
        var spec = web().getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setEnv(0, "PASSWORD=third");
        var update = Specs.updateOf(web()).setSpec(spec).build();
        CurrentActor.as(BOB, () -> cluster.control.services().update(update));
        assertThatThrownBy(() -> deploy(plan)).hasMessageContaining("changed by bob");

        var renewed = preview();
        // What the cluster writes by itself is no reason to refuse.
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .update(web().toBuilder().clearEndpoint().build())
                .build());
        deploy(renewed);
        assertThat(web().getSpec().getTask().getContainer().getEnvList()).containsExactly("PASSWORD=second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=${PASSWORD}", "A=${PASSWORD:-default}", "A=db://u:$PASSWORD@db", "PASSWORD"})
    void aValueThatWasNotKeptBlocksTheDeployUntilItsLossIsAccepted(String use) {
        fields.put("file", "services: {web: {image: 'nginx:${TAG:-1}', environment: ['" + use + "']}}");
        deploy(preview());
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .update(cluster.state().stacks().firstEntry().getValue().toBuilder()
                        .clearInputs()
                        .build())
                .build());
        fields.put("variable.PASSWORD", "");
        assertThat(preview().sentence()).isEqualTo("PASSWORD needs a value.");
        assertThat(preview().previewed()).isEmpty();

        fields.put("unset.PASSWORD", "1");
        deploy(preview());
        assertThat(web().getSpec().toString()).doesNotContain("first");
        assertThat(preview().lost()).isEmpty();
    }

    @Test
    void ifAnOlderClientHasDeployedAnyVariableMayHaveHadAValue() {
        fields.put("file", "services: {web: {image: nginx, environment: {A: $PASSWORD}}}");
        deploy(preview());
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .update(cluster.state().stacks().firstEntry().getValue().toBuilder()
                        .clearVariables()
                        .clearInputs()
                        .build())
                .build());
        fields.remove("variable.PASSWORD");
        assertThat(preview().lost()).containsExactly(new PlanView.Lost("PASSWORD", false, false));
        assertThat(preview().previewed()).isEmpty();
        assertThat(preview().changes().getFirst().fields())
                .containsExactly(new PlanView.Field("environment.A", "set", "empty"));
    }
}
