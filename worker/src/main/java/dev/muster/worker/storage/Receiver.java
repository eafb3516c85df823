package dev.muster.worker.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.Peer;
import dev.muster.api.ReceiveWork;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.TransferFrame;
import dev.muster.api.TransferGrpc;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.pki.ManagerAddress;
import dev.muster.pki.ManagerChannel;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import dev.muster.worker.volume.VolumeVersions;
import io.grpc.ManagedChannel;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Does {@link ReceiveWork}. Thread-safe. */
record Receiver(
        StorageLayout layout,
        Disk disk,
        Copier copier,
        Installer installer,
        TransferServer transfers,
        LongSupplier nanoClock) {
    /** How long the sender may be away: it gets its work at about the same time, and its daemon may restart. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** How often a long pass may break off. */
    private static final int MAX_BREAKS = 2;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    /** For an answer other than rsync's, which has its own limit. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(15);
    /** The first clone without reflinks is a whole copy. */
    private static final Duration CLONE_TIMEOUT = Duration.ofHours(6);

    void receive(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException {
        var directories = layout.copies(work, work.getReceive().getMode() == ReceiveWork.Mode.STANDBY);
        switch (work.getReceive().getMode()) {
            case AHEAD -> {
                installer.requireVacant(directories.keySet());
                copier.ahead(() -> disk.syncAlong(() -> pass(work, directories, false)));
            }
            case STANDBY -> {
                var pass = TransferPass.newBuilder();
                var sameDisk = disk.watch(layout.volumes());
                disk.syncAlong(() -> pass.mergeFrom(pass(work, directories, false)));
                sameDisk.run();
                // Last, so that a copy with a generation is complete and on the disk.
                for (var copy : directories.entrySet()) {
                    VolumeVersions.store(
                            copy.getValue(),
                            pass.getVolumesOrThrow(copy.getKey()).getGeneration());
                    report.putVersions(
                            copy.getKey(), VolumeVersions.read(copy.getValue()).orElseThrow());
                }
            }
            case LAST -> {
                // Once a volume is installed, all copies are complete and on the disk.
                if (directories.keySet().stream()
                        .noneMatch(name -> installer.isInstalled(name, work.getOperationId()))) {
                    pass(work, directories, true);
                }
                installer.install(work, report);
            }
            case UNRECOGNIZED -> throw new WorkFailure("this node's version of Muster cannot do that: upgrade it");
        }
    }

    private TransferPass pass(StorageWork work, Map<String, Path> directories, boolean last)
            throws IOException, InterruptedException {
        long deadline = nanoClock.getAsLong() + PATIENCE.toNanos();
        int breaks = 0;
        while (true) {
            long start = nanoClock.getAsLong();
            try {
                return attempt(work, directories, last);
            } catch (CopySource.Unavailable e) {
                long now = nanoClock.getAsLong();
                if (now - start > PATIENCE.toNanos() && ++breaks <= MAX_BREAKS) {
                    // It had worked for a while.
                    deadline = now + PATIENCE.toNanos();
                }
                if (now - deadline >= 0) {
                    throw new WorkFailure(disk.hostname() + " cannot read from the node at "
                            + work.getReceive().getPeerAddress() + ": " + e.getMessage()
                            + ". Check that node's daemon and clock, and that this TCP port is open between the nodes");
                }
                var _ = new CountDownLatch(1).await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    private TransferPass attempt(StorageWork work, Map<String, Path> directories, boolean last)
            throws IOException, InterruptedException {
        var settings = transfers.settings();
        var order = work.getReceive();
        var tls = settings.tls().peer(order.getPeerId());
        var channel = ManagerChannel.open(order.getPeerAddress(), tls, settings.loops());
        try {
            var source = new Remote(channel, tls, work);
            TransferPass pass;
            try (var answer = source.open(TransferRequest.newBuilder()
                    .setKind(TransferRequest.Kind.BEGIN)
                    .setLast(last)
                    .build())) {
                pass = CopySource.next(answer)
                        .orElseThrow(() -> new CopySource.Unavailable("no answer"))
                        .getPass();
            }
            if (order.getMode() == ReceiveWork.Mode.STANDBY) {
                release(pass, directories);
            }
            (order.getMode() == ReceiveWork.Mode.AHEAD ? copier.live() : copier).pass(source, pass, directories, last);
            return pass;
        } finally {
            channel.shutdownNow();
        }
    }

    /** Lets standby copies be overwritten: they count as incomplete until the pass has ended. */
    private void release(TransferPass pass, Map<String, Path> directories) throws IOException {
        for (var copy : directories.entrySet()) {
            var source = pass.getVolumesOrThrow(copy.getKey());
            installer.keepUncovered(
                    copy.getKey(),
                    DataVersion.newBuilder()
                            .setId(VolumeVersions.id(source.getOptions().toByteArray()))
                            .setGeneration(source.getPreviousGeneration())
                            .build());
            Files.deleteIfExists(copy.getValue().resolve(StorageLayout.OPTIONS));
            VolumeVersions.store(copy.getValue(), 0);
        }
    }

    private record Remote(ManagedChannel channel, SslContext tls, StorageWork work) implements CopySource {
        @Override
        public Optional<Peer> peer() {
            var named = ManagerAddress.parse(work.getReceive().getPeerAddress());
            return Optional.of(new InetSocketAddress(named.host(), named.port()))
                    .filter(address -> !address.isUnresolved())
                    .map(address -> new Peer(work.getReceive().getPeerId(), address, tls));
        }

        @Override
        public Conversation<TransferFrame, TransferFrame> open(TransferRequest request) throws CopySource.Unavailable {
            var stub = TransferGrpc.newStub(channel);
            if (request.getKind() != TransferRequest.Kind.RSYNC) {
                var limit = work.getReceive().getMode() == ReceiveWork.Mode.STANDBY ? CLONE_TIMEOUT : ANSWER_TIMEOUT;
                stub = stub.withDeadlineAfter(limit.toNanos(), TimeUnit.NANOSECONDS);
            }
            GrpcConversation<TransferFrame, TransferFrame> call = GrpcConversation.open(stub::read);
            try {
                call.send(TransferFrame.newBuilder()
                        .setRequest(request.toBuilder().setOperationId(work.getOperationId()))
                        .build());
                return call;
            } catch (IOException e) {
                call.close();
                throw new CopySource.Unavailable(String.valueOf(e.getMessage()));
            }
        }
    }
}
