package dev.muster.manager.control.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AuditEntry;
import dev.muster.api.Explained;
import dev.muster.api.PauseUpdateRequest;
import dev.muster.api.Platform;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.service.ImageResolver.Resolution;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.loop.JobRunner;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.proposal.Proposer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TagUpdatesTest {
    private final ControlFixture cluster = new ControlFixture();
    private final List<String> requests = new ArrayList<>();
    private Supplier<ImageResolver.Resolution> tag = () -> found('a');
    private SteppedJob leader = newLeader();

    private static String image(char digest) {
        return "web:1@sha256:" + String.valueOf(digest).repeat(64);
    }

    private static ImageResolver.Resolved found(char digest) {
        return new ImageResolver.Resolved(image(digest), List.of());
    }

    private static Platform linux(String architecture) {
        return Platform.newBuilder()
                .setOs("linux")
                .setArchitecture(architecture)
                .build();
    }

    private Follower follower(Proposer proposer) {
        var registry = new ImageResolver() {
            @Override
            public Resolution head(String image, String auth) {
                requests.add("HEAD " + image);
                return tag.get();
            }

            @Override
            public Resolution resolve(String image, String auth) {
                requests.add("GET");
                return new Resolved(image, List.of(linux("amd64"), linux("arm64")));
            }
        };
        return new Follower(
                proposer,
                cluster.log.states(),
                registry,
                new Git(Map.of(), () -> cluster.now),
                new Sops(Map.of()),
                () -> cluster.now,
                new Random(1));
    }

    private SteppedJob newLeader() {
        return new SteppedJob(follower(cluster.log), cluster.log.states(), () -> cluster.now);
    }

    private void after(int minutes) {
        cluster.now = cluster.now.plus(Duration.ofMinutes(minutes));
        leader.runDue();
    }

    private static ServiceSpec.Builder following(String name, String image, String interval) {
        var spec = ControlFixture.spec(name, image);
        spec.getAnnotationsBuilder().putLabels("muster.follow", interval);
        return spec;
    }

    private Service web() {
        return cluster.state().serviceNamed("web").orElseThrow();
    }

    private TaskSpec task(String service) {
        return cluster.state().serviceNamed(service).orElseThrow().getSpec().getTask();
    }

    private void update(UpdateServiceRequest.Builder request) {
        cluster.control
                .services()
                .update(request.setId("web")
                        .setVersion(web().getMeta().getVersion())
                        .build());
    }

    private void updateIs(UpdateStatus.State state) {
        cluster.change(changes -> changes.update(web().toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(state))
                .build()));
    }

    @Test
    void aTermChecksByItself() throws InterruptedException {
        cluster.service(following("web", image('a'), "5m"));
        tag = () -> found('b');
        var time = SteppedJob.time(() -> cluster.now);
        try (var term = new LeaderTerm(cluster.log.elect(), cluster.log.states(), time.clock(), time.random())) {
            JobRunner.begin(term, List.of(follower(term.proposer())), time, new SimpleMeterRegistry());
            assertThat(term.states()
                            .await(
                                    _ -> task("web").getContainer().getImage().equals(image('b')),
                                    Duration.ofMinutes(2)))
                    .isPresent();
        }
    }

    @Test
    void asksOnceForAllServicesOfATagAndUpdatesThem() {
        var arm = following("arm", "docker.io/library/" + image('a'), "1h");
        arm.getTaskBuilder().getPlacementBuilder().addPlatforms(linux("arm64"));
        cluster.service(arm);
        cluster.service(following("web", image('a'), "5m"));
        cluster.service(ControlFixture.spec("plain", image('a')));
        int proposals = cluster.proposals();
        after(0);
        tag = () -> found('b');
        after(4);
        assertThat(cluster.proposals()).isEqualTo(proposals);
        after(1);

        assertThat(requests).containsExactly("HEAD web:1", "HEAD web:1", "GET");
        assertThat(Stream.of("web", "arm", "plain")
                        .map(name -> task(name).getContainer().getImage()))
                .containsExactly(image('b'), image('b'), image('a'));
        assertThat(task("arm").getPlacement().getPlatformsList()).containsExactly(linux("arm64"));
        assertThat(cluster.state().audit().values())
                .extracting(AuditEntry::getDetail)
                .hasSize(2)
                .containsOnly("sha256:aaaaaaaaaaaa → sha256:bbbbbbbbbbbb: the new digest of web:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"automatic", "previous", "revision"})
    void noLeaderTriesADigestAgainThatWasRolledBack(String rollback) {
        cluster.service(following("web", image('a'), "5m"));
        tag = () -> found('b');
        after(0);
        switch (rollback) {
            case "automatic" ->
                cluster.change(changes -> changes.update(
                        SpecChange.abandoned(web(), Explained.of(Code.OTHER, "failed"), "failed", Instant.EPOCH)
                                .orElseThrow()
                                .service()));
            case "previous" -> update(UpdateServiceRequest.newBuilder().setRollback(true));
            default ->
                update(UpdateServiceRequest.newBuilder().setRollback(true).setToRevision(1));
        }
        updateIs(UpdateStatus.State.ROLLBACK_COMPLETED);
        leader = newLeader();
        after(5);
        assertThat(task("web").getContainer().getImage()).isEqualTo(image('a'));

        tag = () -> found('c');
        after(5);
        assertThat(task("web").getContainer().getImage()).isEqualTo(image('c'));
    }

    @Test
    void keepsAUsersPauseAndAnImageGivenDuringTheCheck() {
        cluster.service(following("web", image('a'), "5m"));
        tag = () -> {
            update(UpdateServiceRequest.newBuilder().setSpec(following("web", image('c'), "5m")));
            return found('b');
        };
        after(0);
        updateIs(UpdateStatus.State.UPDATING);
        cluster.control
                .services()
                .pauseUpdate(PauseUpdateRequest.newBuilder().setId("web").build());
        tag = () -> found('d');
        after(5);

        assertThat(task("web").getContainer().getImage()).isEqualTo(image('c'));
    }

    @Test
    void storesAnErrorUntilTheRegistryAnswersOrTheLabelIsRemoved() {
        cluster.service(following("web", image('a'), "24h"));
        tag = () -> new ImageResolver.Unresolved("no answer");
        after(0);
        assertThat(web().getFollow().getError()).isEqualTo("no answer");
        tag = () -> found('a');
        after(5);
        assertThat(web().getFollow().getError()).isEmpty();

        tag = () -> new ImageResolver.Missing("no such tag");
        after(24 * 60);
        assertThat(web().getFollow().getError()).isEqualTo("no such tag");
        update(UpdateServiceRequest.newBuilder().setSpec(ControlFixture.spec("web", image('a'))));
        after(0);
        assertThat(web().getFollow().getError()).isEmpty();
    }

    @Test
    void refusesAWrongIntervalAndAnImageWithoutATag() {
        assertThatThrownBy(() -> cluster.service(following("web", "web", "true")))
                .hasMessageContainingAll("muster.follow", "10s");
        assertThatThrownBy(() -> cluster.service(following("web", image('a').replace(":1@", "@"), "5m")))
                .hasMessageContaining("no tag");
    }
}
