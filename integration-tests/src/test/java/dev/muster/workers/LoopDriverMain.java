package dev.muster.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Empty;
import dev.muster.csi.v1.Attached;
import dev.muster.csi.v1.Attaching;
import dev.muster.csi.v1.Capabilities;
import dev.muster.csi.v1.ControllerGrpc;
import dev.muster.csi.v1.Created;
import dev.muster.csi.v1.Creation;
import dev.muster.csi.v1.Deletion;
import dev.muster.csi.v1.Detaching;
import dev.muster.csi.v1.Host;
import dev.muster.csi.v1.NodeGrpc;
import dev.muster.csi.v1.Publishing;
import dev.muster.csi.v1.Staging;
import dev.muster.csi.v1.Unmounting;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A CSI driver for tests: a volume is a file with ext4, in a directory that all hosts share. Like a cloud, it attaches a
 * volume to one node only. Arguments: that directory, and the node's name.
 */
public final class LoopDriverMain {
    private static final Empty DONE = Empty.getDefaultInstance();

    private LoopDriverMain() {}

    public static void main(String[] arguments) throws Exception {
        var disks = Path.of(arguments[0]);
        var events = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        NettyServerBuilder.forAddress(new DomainSocketAddress("/csi/csi.sock"))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(events)
                .workerEventLoopGroup(events)
                .addService(new Controller(disks))
                .addService(new Mounter(disks, arguments[1]))
                .build()
                .start()
                .awaitTermination();
    }

    /** Runs a script in the directory, and notes the call in its file "calls". */
    private static <T> void answer(
            StreamObserver<T> observer, T answer, Path disks, String call, String script, String... words) {
        var command = new ArrayList<>(List.of("/bin/sh", "-ec", script + "; echo " + call + " >>calls", "sh"));
        command.addAll(List.of(words));
        try {
            var process = new ProcessBuilder(command)
                    .directory(disks.toFile())
                    .redirectErrorStream(true)
                    .start();
            var said = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException(call + " failed: " + said);
            }
            answer(observer, answer);
        } catch (IOException | InterruptedException e) {
            observer.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asException());
        }
    }

    private static <T> void answer(StreamObserver<T> observer, T answer) {
        observer.onNext(answer);
        observer.onCompleted();
    }

    private static Capabilities capability(int type) {
        var all = Capabilities.newBuilder();
        all.addCapabilitiesBuilder().getRpcBuilder().setType(type);
        return all.build();
    }

    private static final class Controller extends ControllerGrpc.ControllerImplBase {
        private final Path disks;

        Controller(Path disks) {
            this.disks = disks;
        }

        @Override
        public void controllerGetCapabilities(Empty request, StreamObserver<Capabilities> observer) {
            answer(observer, capability(2));
        }

        @Override
        public void createVolume(Creation request, StreamObserver<Created> observer) {
            long bytes = request.getCapacityRange().getRequiredBytes();
            var created = Created.newBuilder()
                    .setVolume(Created.Disk.newBuilder()
                            .setVolumeId(request.getName() + ".img")
                            .setCapacityBytes(bytes));
            answer(
                    observer,
                    created.build(),
                    disks,
                    "create",
                    "[ $3 = sesame ]; [ -e $1 ] || /usr/sbin/mke2fs -q -t ext4 $1 $2",
                    created.getVolume().getVolumeId(),
                    (bytes >> 10) + "k",
                    request.getSecretsOrDefault("password", "none"));
        }

        @Override
        public void deleteVolume(Deletion request, StreamObserver<Empty> observer) {
            answer(observer, DONE, disks, "delete", "[ ! -e $1.node ]; rm -f $1", request.getVolumeId());
        }

        @Override
        public void controllerPublishVolume(Attaching request, StreamObserver<Attached> observer) {
            answer(
                    observer,
                    Attached.newBuilder()
                            .putPublishContext("device", request.getVolumeId())
                            .build(),
                    disks,
                    "attach $2",
                    "[ ! -e $1.node ] || grep -x $2 $1.node; echo $2 >$1.node",
                    request.getVolumeId(),
                    request.getNodeId());
        }

        @Override
        public void controllerUnpublishVolume(Detaching request, StreamObserver<Empty> observer) {
            answer(
                    observer,
                    DONE,
                    disks,
                    "detach $2",
                    "if grep -sx $2 $1.node; then rm $1.node; fi",
                    request.getVolumeId(),
                    request.getNodeId());
        }
    }

    private static final class Mounter extends NodeGrpc.NodeImplBase {
        private static final String UNMOUNT = "if /usr/bin/mountpoint -q $1; then /usr/bin/umount $1; fi";

        private final Path disks;
        private final String node;

        Mounter(Path disks, String node) {
            this.disks = disks;
            this.node = node;
        }

        @Override
        public void nodeGetCapabilities(Empty request, StreamObserver<Capabilities> observer) {
            answer(observer, capability(1));
        }

        @Override
        public void nodeGetInfo(Empty request, StreamObserver<Host> observer) {
            answer(observer, Host.newBuilder().setNodeId(node).build());
        }

        @Override
        public void nodeStageVolume(Staging request, StreamObserver<Empty> observer) {
            answer(
                    observer,
                    DONE,
                    disks,
                    "stage " + node,
                    "grep -x $3 $1.node; /usr/bin/mountpoint -q $2 || /usr/bin/mount -o loop $1 $2",
                    request.getPublishContextOrThrow("device"),
                    request.getStagingTargetPath(),
                    node);
        }

        @Override
        public void nodePublishVolume(Publishing request, StreamObserver<Empty> observer) {
            answer(
                    observer,
                    DONE,
                    disks,
                    "publish " + node,
                    "mkdir -p $2; /usr/bin/mountpoint -q $2 || /usr/bin/mount --bind $1 $2",
                    request.getStagingTargetPath(),
                    request.getTargetPath());
        }

        @Override
        public void nodeUnpublishVolume(Unmounting request, StreamObserver<Empty> observer) {
            answer(observer, DONE, disks, "unpublish " + node, UNMOUNT, request.getPath());
        }

        @Override
        public void nodeUnstageVolume(Unmounting request, StreamObserver<Empty> observer) {
            answer(observer, DONE, disks, "unstage " + node, UNMOUNT, request.getPath());
        }
    }
}
