package dev.muster.manager.storage;

import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;

/** A database whose node says what is behind its mount. */
abstract class PlaceScenario {
    static final String DIRECTORY = "/srv/db";
    static final String KEPT = "db_data_3f2a1c";

    final StorageCluster storage = new StorageCluster(1);
    final Simulation cluster = storage.simulation;

    enum Storage {
        LOCAL_DIRECTORY,
        SHARED_DIRECTORY,
        IMAGE_VOLUME;

        ServiceSpec.Builder spec(String name, long replicas) {
            var spec = Specs.replicated(name, replicas);
            if (this != IMAGE_VOLUME) {
                Specs.addVolume(spec, DIRECTORY, "/data").setType(Mount.Type.BIND);
            }
            return spec;
        }

        FoundMount found() {
            return FoundMount.newBuilder()
                    .setTarget("/data")
                    .setShared(this == SHARED_DIRECTORY)
                    .setKeptVolume(this == IMAGE_VOLUME ? KEPT : "")
                    .build();
        }

        String data() {
            return this == IMAGE_VOLUME ? KEPT : DIRECTORY;
        }
    }

    /** Returns the node of its task. */
    String deploy(Storage kind, ServiceSpec.Builder spec) {
        storage.deploy(spec);
        run(kind);
        return storage.task("db").getNodeId();
    }

    String deploy(Storage kind) {
        return deploy(kind, kind.spec("db", 1));
    }

    void run(Storage kind) {
        storage.run(Duration.ofSeconds(20));
        for (var task : running()) {
            var told = task.toBuilder();
            told.getStatusBuilder().getContainerBuilder().clearFoundMounts().addFoundMounts(kind.found());
            cluster.replace(told.build());
        }
        storage.run(Duration.ofSeconds(1));
    }

    List<Task> running() {
        return cluster.state().tasks().values().stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .toList();
    }

    void update(ServiceSpec.Builder spec) {
        cluster.control()
                .services()
                .update(Specs.updateOf(cluster.service("db")).setSpec(spec).build());
    }

    void forget(String name) {
        storage.calls.forget(ForgetVolumeRequest.newBuilder().setName(name).build());
    }
}
