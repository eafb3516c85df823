package dev.muster.worker.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AssignmentsMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssignedKeysTest {
    @Test
    void routeKeysAndThePasswordsOfStorageAreNotInTheJournal() {
        var message = AssignmentsMessage.newBuilder().setType(AssignmentsMessage.Type.COMPLETE);
        message.addChangesBuilder()
                .getSetBuilder()
                .getVirtualHostBuilder()
                .setName("a.test")
                .setKeyPem("hidden-key");
        message.addChangesBuilder()
                .getSetBuilder()
                .getCsiWorkBuilder()
                .setId("c1")
                .putSecrets("password", "hidden-secret");
        var work = message.addChangesBuilder()
                .getSetBuilder()
                .getStorageWorkBuilder()
                .setId("w1");
        work.getBackupBuilder().getRepositoryBuilder().setPassword("hidden-password");

        var set = AssignmentSet.EMPTY.apply(List.of(message.build()));

        assertThat(List.of(set.virtualHosts(), set.csiWork(), set.storageWork()))
                .allMatch(part -> part.size() == 1);
        assertThat(set.taskPart() + " " + set.networkPart()).doesNotContain("hidden");
    }
}
