package dev.muster.api.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceSpec;
import org.junit.jupiter.api.Test;

class ReplicasTest {
    @Test
    void aMissingModeOrCountMeansOneReplicaAndZeroMeansZero() {
        var spec = ServiceSpec.newBuilder();
        assertThat(Replicas.isReplicated(spec)).isTrue();
        assertThat(Replicas.of(spec.build())).isEqualTo(1);
        spec.getReplicatedBuilder();
        assertThat(Replicas.of(spec.build())).isEqualTo(1);
        spec.getReplicatedBuilder().setReplicas(0);
        assertThat(Replicas.of(spec.build())).isZero();
    }

    @Test
    void aJobCompletesAsManyTasksAsRunAtOnceUnlessItSaysOtherwise() {
        var spec = ServiceSpec.newBuilder();
        var job = spec.getReplicatedJobBuilder();
        assertThat(Replicas.isReplicated(spec)).isFalse();
        assertThat(Replicas.slots(spec.build())).isEqualTo(1);
        job.setMaxConcurrent(3);
        assertThat(Replicas.slots(spec.build())).isEqualTo(3);
        job.setTotalCompletions(0);
        assertThat(Replicas.slots(spec.build())).isZero();
    }
}
