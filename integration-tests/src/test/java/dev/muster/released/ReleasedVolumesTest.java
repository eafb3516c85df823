package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.Verdict;
import dev.muster.manager.storage.loop.StorageLoops;
import dev.muster.node.upgrade.StateConversions;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.volume.LocalVolumes;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgraded nodes report the volumes that each release has left on their disks, and the managers' loops act on that. */
class ReleasedVolumesTest {
    private static final int MAX_PASSES = 10;

    @TempDir
    private Path directory;

    private TimeAndRandomness sources;
    private ClusterState state;

    private static List<String> expected(Release release) {
        var shop = "shop_data on node-2 for [shop_db.]";
        return switch (release) {
            case FIRST -> List.of();
            case SECOND -> List.of(shop);
            case THIRD -> List.of(shop + ", backup");
            case FOURTH ->
                List.of(
                        "copied on node-1 for [copied.], standby copy on node-2",
                        "moved on node-2 for [moved.], old copy on node-1",
                        "plain on node-1 for [plain.2]",
                        "plain on node-2 for [plain.1]",
                        shop + ", backup",
                        "slot-1 on node-2 for [slots.1]",
                        "slot-2 on node-1 for [slots.2]");
            case FIFTH ->
                List.of(
                        "copied on node-1 for [copied.], standby copy on node-2",
                        "dropped on node-1 for [dropped.], backup",
                        "guarded on node-2 for [guarded.]",
                        "moved on node-1 for [moved.], old copy on node-2",
                        "plain on node-1 for [plain.1]",
                        "plain on node-2 for [plain.2]",
                        shop + ", backup",
                        "slot-1 on node-2 for [slots.1]",
                        "slot-2 on node-1 for [slots.2]");
        };
    }

    @ParameterizedTest
    @EnumSource
    void everyVolumeGetsAnIdAndKeepsItsHomeAndItsCopies(Release release) throws IOException, URISyntaxException {
        release.copyTo(directory);
        for (var order : List.of(List.of("node-1", "node-2"), List.of("node-2", "node-1"))) {
            upgrade(release, order);

            assertThat(state.volumes().values())
                    .map(this::describe)
                    .containsExactlyInAnyOrderElementsOf(expected(release));
            assertThat(state.volumes().values()).allSatisfy(volume -> {
                assertThat(volume.getVersion().getId()).isNotEmpty();
                assertThat(VolumeState.of(state, volume)).isEqualTo(new VolumeState.Available());
            });
            assertThat(state.operations().values())
                    .map(StorageOperation::getType)
                    .doesNotContain(StorageOperation.Type.RETIRE);
        }
    }

    @Test
    void aDiskThatIsMissingAtTheUpgradeIsNotADeletion() throws IOException, URISyntaxException {
        Release.FOURTH.copyTo(directory);
        Files.move(directory.resolve("node-2/volumes"), directory.resolve("unmounted"));

        upgrade(Release.FOURTH, List.of("node-1", "node-2"));

        assertThat(state.volumes().values())
                .flatMap(volume ->
                        VolumeAdvice.of(state, volume).map(advice -> volume.getName() + " " + advice.cause()).stream()
                                .toList())
                .containsExactly("moved is missing on node-2", "shop_data is missing on node-2");
    }

    @Test
    void nodesThatHaveNotReportedYetKeepTheirVolumesAndCopies() throws URISyntaxException {
        var before = Release.FOURTH.backedUpState();

        upgrade(Release.FOURTH, List.of());

        assertThat(state.volumes().values())
                .map(this::describe)
                .containsExactly(
                        "copied on node-1 for [copied.], standby copy on node-2",
                        "moved on node-2 for [moved.], old copy on node-1",
                        "shop_data on node-2 for [shop_db.], backup");
        assertThat(state.volumes().values())
                .allMatch(volume -> VolumeState.of(state, volume) instanceof VolumeState.Unconfirmed);
        assertThat(state.nodesWithVolume("slot-1"))
                .containsExactly(node("node-2").getId());
        assertThat(state.nodesWithVolume("plain")).isEqualTo(state.nodes().keySet());
        assertThat(state.tasks()).isEqualTo(before.tasks());
        assertThat(state.operations().keySet()).isSubsetOf(before.operations().keySet());
    }

    /** The records of 0.1.0 do not say whether their homes have had the volumes. */
    @Test
    void aTaskChecksItsVolumeBeforeItsNodeHasReported() throws URISyntaxException {
        upgrade(Release.THIRD, List.of());

        var service = state.serviceNamed("shop_db").orElseThrow();
        assertThat(state.tasksByService(service.getId()).stream().filter(TaskStates::active))
                .singleElement()
                .satisfies(task -> assertThat(SlotVolumes.expected(state, task)).containsOnlyKeys("shop_data"));
    }

    @Test
    void anOldCopyFromBeforeThePresentHomeIsMarkedAsReplaced() throws URISyntaxException {
        upgrade(Release.FOURTH, List.of());
        var now = sources.clock().instant();
        var moved = state.volumes().get("moved").toBuilder();
        moved.getOldCopyBuilder()
                .setAt(Timestamps.of(Timestamps.instant(moved.getHomedAt()).minusSeconds(1)));
        apply(new ChangeSetBuilder(now, "test").update(moved.build()).build());

        StateConversions.ALL.forEach(one -> one.changes(state, now).toList().forEach(this::apply));

        assertThat(CopyList.old(state.volumes().get("moved"))).singleElement().matches(StandbyCopy::getReplaced);
    }

    private void upgrade(Release release, List<String> hosts) throws URISyntaxException {
        sources = release.sources();
        state = release.backedUpState();
        var now = sources.clock().instant();
        var cluster = state.cluster().orElseThrow().toBuilder().setFeatureLevel(FeatureLevel.PREVIOUS);
        apply(new ChangeSetBuilder(now, "test").update(cluster.build()).build());
        for (var conversion : StateConversions.ALL) {
            conversion.changes(state, now).toList().forEach(this::apply);
            assertThat(conversion.changes(state, now)).isEmpty();
        }
        update(state.cluster().orElseThrow());
        for (var host : hosts) {
            var volumes = LocalVolumes.open(directory.resolve(host, "volumes"), sources.clock(), new HostEvents());
            var node = node(host);
            node.getDescriptionBuilder().setFeatureLevel(FeatureLevel.CURRENT).clearVolumes();
            update(node.build());
            assertThatThrownBy(() -> volumes.reporter().run(report -> {
                        new VolumeReports(state, node.getId(), sources.clock().instant())
                                .changes(report)
                                .forEach(this::apply);
                        update(node(host)
                                .setVolumeList(VolumeReports.status(report, false))
                                .build());
                        throw new CancellationException("the session ends after its first report");
                    }))
                    .isInstanceOf(CancellationException.class);
        }
    }

    private Node.Builder node(String host) {
        return state.nodesCalled(host).values().iterator().next().toBuilder();
    }

    /** Stores the object, and runs the loops until they change nothing more. */
    private void update(Message object) {
        var now = sources.clock().instant();
        apply(new ChangeSetBuilder(now, "test").update(object).build());
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            boolean idle = true;
            for (var loop : StorageLoops.loops()) {
                var changeSets = loop.decide(state, now, sources.random(), Touched.EVERYTHING)
                        .changeSets();
                changeSets.forEach(this::apply);
                idle &= changeSets.isEmpty();
            }
            if (idle) {
                return;
            }
        }
        throw new AssertionError("the loops keep changing the state");
    }

    private void apply(ChangeSet changeSet) {
        var applied = ClusterReducer.apply(state, changeSet);
        assertThat(applied.verdicts()).hasOnlyElementsOfType(Verdict.Accepted.class);
        state = applied.state();
    }

    private String describe(Volume volume) {
        return volume.getName() + " on " + NodeName.of(state, volume.getHome()) + " for " + volume.getOwnersList()
                + CopyList.existing(state, volume).stream()
                        .filter(copy -> !copy.getReplaced())
                        .map(copy -> (copy.getAside().isEmpty() ? ", standby" : ", old") + " copy on "
                                + NodeName.of(state, copy.getNodeId()))
                        .collect(Collectors.joining())
                + (NewestCopy.of(state, volume).backup().isPresent() ? ", backup" : "");
    }
}
