package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.BackupTarget;
import dev.muster.api.DataVersion;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Repository;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeListStatus;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.storage.Operations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A dashboard with two nodes, and the record of a volume that a test completes. */
final class VolumeSite {
    final Managers managers = new Managers();
    final Instant backedUp = managers.now.minus(Duration.ofMinutes(30)).plusNanos(123);
    final Volume.Builder db = Volume.newBuilder()
            .setId("db")
            .setName("db")
            .setHome("elm")
            .setHomeName("elm")
            .addBackups(VolumeBackup.newBuilder()
                    .setAt(Timestamps.of(backedUp))
                    .setNode("elm")
                    .setBytes(3L << 20))
            .setStandby(StandbyCopy.newBuilder().setNodeId("oak").setAt(Timestamps.of(managers.now.minusSeconds(40))));

    VolumeSite() {
        for (String name : List.of("elm", "oak")) {
            var node = Specs.node(name);
            node.getStatusBuilder().setState(NodeState.NODE_READY);
            managers.log.propose(changes().create(node.build()).build());
        }
        target(BackupTarget.newBuilder()
                .setAddress("s3:example.com/b")
                .setVolumes(Repository.newBuilder().setPassword("swordfish")));
    }

    ChangeSetBuilder changes() {
        return new ChangeSetBuilder(managers.now, "test");
    }

    void target(BackupTarget.Builder target) {
        var cluster = managers.state().cluster().orElseThrow().toBuilder().setBackupTarget(target);
        managers.log.propose(changes().update(cluster.build()).build());
    }

    /** The standby node has the copies that the record names. */
    void recordWithCopies() {
        record();
        var found = ReportedVolume.newBuilder();
        if (db.hasStandby()) {
            found.putStandby(0, db.getStandby().getVersion());
        }
        CopyList.old(db).forEach(old -> found.putAside(old.getAside(), old.getVersion()));
        report("oak", found);
    }

    void record() {
        managers.log.propose(changes().create(db.build()).build());
    }

    String ask(String method, String path, String body) {
        Dashboard manager = managers.manager();
        return Managers.ask(manager, method, path, managers.signIn(manager), body)
                .answer();
    }

    String page(String path) {
        return ask("GET", "/view/" + path, "");
    }

    String post(String action, Map<String, String> form) {
        return ask("POST", "/do/" + action, new JsonMapper().valueToTree(form).toString());
    }

    StorageOperation operation() {
        return Operations.active(managers.state()).getFirst();
    }

    StorageFailure failure(String message) {
        return StorageFailure.newBuilder()
                .setAt(Timestamps.of(managers.now))
                .setNode("elm")
                .setMessage(message)
                .build();
    }

    static DataVersion version(long generation) {
        return DataVersion.newBuilder().setId("a").setGeneration(generation).build();
    }

    void report(String nodeId, ReportedVolume.Builder found) {
        var node = managers.state().node(nodeId).orElseThrow().toBuilder()
                .setVolumeList(VolumeListStatus.getDefaultInstance());
        managers.log.propose(changes()
                .update(node.build())
                .create(found.setId("db@" + nodeId)
                        .setName("db")
                        .setNodeId(nodeId)
                        .build())
                .build());
    }
}
