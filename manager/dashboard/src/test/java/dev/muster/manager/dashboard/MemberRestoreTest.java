package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupTarget;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import org.junit.jupiter.api.Test;

/** The dialog that restores the volume of one member of a database. */
class MemberRestoreTest {
    private final Managers managers = new Managers();

    @Test
    void warnsFirstWhileOtherMembersRun() {
        var spec = Specs.replicated("db", 3);
        Specs.addVolume(spec, "db-{{.Task.Slot}}", "/data");
        managers.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        var node = Specs.node("elm");
        node.getStatusBuilder().setState(NodeState.NODE_READY);
        var cluster = managers.state().cluster().orElseThrow().toBuilder();
        cluster.setBackupTarget(BackupTarget.newBuilder().setAddress("s3:example.com/b"));
        var volume = Volume.newBuilder()
                .setId("db-1")
                .setName("db-1")
                .setHome("elm")
                .setHomeName("elm")
                .addBackups(VolumeBackup.getDefaultInstance());
        managers.log.propose(changes()
                .create(node.build())
                .create(volume.build())
                .update(cluster.build())
                .build());

        run(1);
        assertThat(page())
                .contains("and lose what was written since the backup?")
                .doesNotContain("Other members");

        run(2);
        assertThat(page())
                .containsSubsequence(
                        "Restore db-1, the volume of only one member?",
                        "Other members of db are running. If they replicate, they may undo this",
                        "choose “Restore as a new volume…” instead",
                        "The tasks of db that use it stop")
                .doesNotContain("lose what was written since the backup");
    }

    private void run(int slot) {
        var service = managers.state().serviceNamed("db").orElseThrow();
        var task = Task.newBuilder()
                .setId("task" + slot)
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setSlot(slot)
                .setNodeId("elm")
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        managers.log.propose(changes().create(task.build()).build());
    }

    private ChangeSetBuilder changes() {
        return new ChangeSetBuilder(managers.now, "test");
    }

    private String page() {
        Dashboard manager = managers.manager();
        return Managers.ask(manager, "GET", "/view/volumes/db-1", managers.signIn(manager), "")
                .answer();
    }
}
