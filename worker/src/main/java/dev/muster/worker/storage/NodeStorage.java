package dev.muster.worker.storage;

import dev.muster.api.NodeDescription;
import dev.muster.api.PrepareWork;
import dev.muster.api.StorageWork;
import dev.muster.worker.container.Containers;
import dev.muster.worker.task.StartCheck;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.InstantSource;

/** Puts together the parts that work on the data in this node's volumes. Thread-safe. */
public final class NodeStorage implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeStorage.class.getName());

    private final StorageLayout layout;
    private final StorageExecutor executor;
    private final Clones clones;
    private final VolumeGenerations generations;
    private final TransferServer transfers;
    private final StandbyChecks standby;
    private final Thread sweeping;

    /**
     * First resumes the containers that an earlier process has left frozen.
     *
     * @param runDirectory for small files that a reboot may delete
     */
    public NodeStorage(Containers containers, Path runDirectory) {
        var node = containers.node();
        this.layout = new StorageLayout(node.volumes().root());
        this.executor = new StorageExecutor(layout);
        var disk = new Disk(layout.volumes(), node.facts().hostname());
        var users = new VolumeUsers(containers);
        var freezer = new Freezer(users, runDirectory.resolve("frozen"), Freezer.LIMIT);
        freezer.thaw();
        var reader = new VolumeReader(node, layout, disk, runDirectory);
        var copier = new Copier(disk, node.nanoClock());
        this.clones = new Clones(layout, reader, copier, freezer);
        this.generations = new VolumeGenerations(node.volumes(), disk.hostname());
        var sender = new Sender(layout, reader, clones, users, generations);
        this.transfers = new TransferServer(sender);
        var installer = new Installer(layout, disk, users);
        var receiver = new Receiver(layout, disk, copier, installer, transfers, node.nanoClock());
        var sweeper = new Sweeper(layout, executor, node.volumes().reporter()::mayDelete);
        executor.onFailure(work -> sweeper.discard(work.getOperationId()));
        executor.handle(StorageWork.KindCase.PREPARE, (work, _) -> prepare(new StartCheck(node), work.getPrepare()));
        this.standby = new StandbyChecks(node, StandbyChecks.PAUSES);
        executor.handle(StorageWork.KindCase.STANDBY, (work, _) -> standby.serve(work.getStandby()));
        executor.handle(StorageWork.KindCase.SEND, (work, _) -> sender.serve(work, transfers));
        executor.handle(StorageWork.KindCase.RECEIVE, receiver::receive);
        executor.handle(StorageWork.KindCase.INSTALL, installer::install);
        executor.handle(StorageWork.KindCase.ADOPT, generations::adopt);
        executor.handle(StorageWork.KindCase.RETIRE, (work, _) -> {
            sweeper.discard(work.getRetire().getInstalledBy());
            installer.retire(work);
        });
        this.sweeping = Thread.ofVirtual().name("storage-sweeper").start(() -> sweep(sweeper, freezer, node.clock()));
    }

    private static void prepare(StartCheck check, PrepareWork work) throws InterruptedException {
        for (var container : work.getContainersMap().entrySet()) {
            var obstacle = check.obstacle(work.getRevisionIdsOrDefault(container.getKey(), ""), container.getValue());
            if (obstacle.isPresent()) {
                throw new WorkFailure("service " + container.getKey()
                        + " could not start here, so nothing was stopped: " + obstacle.get());
            }
        }
    }

    private static void sweep(Sweeper sweeper, Freezer freezer, InstantSource clock) {
        try {
            while (true) {
                sweeper.awaitNext();
                freezer.thaw();
                sweeper.pass(clock.instant());
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "closed");
        }
    }

    /** Its part of the node's description. */
    public NodeDescription describe() {
        return NodeDescription.newBuilder()
                .setListenPort(transfers.advertisedPort())
                .putAllStandbyChecks(standby.results())
                .setDataDir(String.valueOf(layout.volumes().toAbsolutePath().getParent()))
                .build();
    }

    public TransferServer transfers() {
        return transfers;
    }

    public StorageLayout layout() {
        return layout;
    }

    public StorageExecutor executor() {
        return executor;
    }

    public VolumeGenerations generations() {
        return generations;
    }

    public Clones clones() {
        return clones;
    }

    @Override
    public void close() {
        sweeping.interrupt();
        executor.close();
    }
}
