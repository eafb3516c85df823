package dev.muster.worker.csi;

import com.google.protobuf.Empty;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiDriver;
import dev.muster.api.CsiTopology;
import dev.muster.api.CsiVolume;
import dev.muster.api.CsiWork;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.csi.v1.Attaching;
import dev.muster.csi.v1.Capabilities;
import dev.muster.csi.v1.ControllerGrpc;
import dev.muster.csi.v1.Creation;
import dev.muster.csi.v1.Deletion;
import dev.muster.csi.v1.Detaching;
import dev.muster.csi.v1.Host;
import dev.muster.csi.v1.NodeGrpc;
import dev.muster.csi.v1.Publishing;
import dev.muster.csi.v1.Segments;
import dev.muster.csi.v1.Staging;
import dev.muster.csi.v1.Unmounting;
import dev.muster.csi.v1.Usage;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A connection to a CSI driver. CSI makes every call safe to repeat. Throws {@link CsiFailure}. */
final class CsiClient implements AutoCloseable {
    /** As for plugins: a driver may have to create and attach a disk in a cloud. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int CONTROLLER_ATTACHES = 2;
    private static final int NODE_STAGES = 1;
    private static final Empty NOTHING = Empty.getDefaultInstance();

    private final String name;
    private final EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final ManagedChannel channel;

    CsiClient(String name, Path socket) {
        this.name = name;
        this.channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .eventLoopGroup(eventLoop)
                .channelType(EpollDomainSocketChannel.class)
                .directExecutor()
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .overrideAuthority("localhost")
                .build();
    }

    CsiDriver describe(boolean controller) {
        var driver = CsiDriver.newBuilder().setName(name).setController(controller);
        Host host = node("describe this node", node -> {
            try {
                return node.nodeGetInfo(NOTHING);
            } catch (StatusRuntimeException e) {
                if (controller && e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    // A controller need not mount anything.
                    return Host.getDefaultInstance();
                }
                throw e;
            }
        });
        return driver.setNodeId(host.getNodeId())
                .setTopology(topology(host.getAccessibleTopology()))
                .build();
    }

    CsiVolume create(CsiWork work) {
        var spec = work.getSpec();
        var request = Creation.newBuilder()
                .setName(spec.getAnnotations().getName())
                .addVolumeCapabilities(usage(spec))
                .putAllParameters(spec.getDriver().getOptionsMap())
                .putAllSecrets(work.getSecretsMap());
        if (spec.getRequiredBytes() > 0 || spec.getLimitBytes() > 0) {
            request.getCapacityRangeBuilder()
                    .setRequiredBytes(spec.getRequiredBytes())
                    .setLimitBytes(spec.getLimitBytes());
        }
        spec.getRequisiteList()
                .forEach(one -> request.getAccessibilityRequirementsBuilder()
                        .addRequisiteBuilder()
                        .putAllSegments(one.getSegmentsMap()));
        spec.getPreferredList()
                .forEach(one -> request.getAccessibilityRequirementsBuilder()
                        .addPreferredBuilder()
                        .putAllSegments(one.getSegmentsMap()));
        var disk = controller("create it", controller -> controller.createVolume(request.build()))
                .getVolume();
        return CsiVolume.newBuilder()
                .setId(disk.getVolumeId())
                .putAllContext(disk.getVolumeContextMap())
                .setCapacityBytes(disk.getCapacityBytes())
                .addAllTopologies(disk.getAccessibleTopologyList().stream()
                        .map(CsiClient::topology)
                        .toList())
                .build();
    }

    void delete(CsiWork work) {
        var request =
                Deletion.newBuilder().setVolumeId(work.getVolume().getId()).putAllSecrets(work.getSecretsMap());
        controller("delete it", controller -> controller.deleteVolume(request.build()));
    }

    /** Returns what the node needs to know to mount it. */
    Map<String, String> attach(CsiWork work) {
        var request = Attaching.newBuilder()
                .setVolumeId(work.getVolume().getId())
                .setNodeId(work.getAttachment().getCsiNodeId())
                .setVolumeCapability(usage(work.getSpec()))
                .putAllSecrets(work.getSecretsMap())
                .putAllVolumeContext(work.getVolume().getContextMap());
        return controller(
                "attach it to " + work.getAttachment().getHostname(),
                controller -> attaches(controller)
                        ? controller.controllerPublishVolume(request.build()).getPublishContextMap()
                        : Map.of());
    }

    void detach(CsiWork work) {
        var request = Detaching.newBuilder()
                .setVolumeId(work.getVolume().getId())
                .setNodeId(work.getAttachment().getCsiNodeId())
                .putAllSecrets(work.getSecretsMap());
        controller(
                "detach it from " + work.getAttachment().getHostname(),
                controller -> attaches(controller) ? controller.controllerUnpublishVolume(request.build()) : NOTHING);
    }

    void mount(CsiWork work, Path staging, Path target) {
        var stage = Staging.newBuilder()
                .setVolumeId(work.getVolume().getId())
                .putAllPublishContext(work.getAttachment().getContextMap())
                .setStagingTargetPath(staging.toString())
                .setVolumeCapability(usage(work.getSpec()))
                .putAllSecrets(work.getSecretsMap())
                .putAllVolumeContext(work.getVolume().getContextMap())
                .build();
        var publish = Publishing.newBuilder()
                .setVolumeId(stage.getVolumeId())
                .putAllPublishContext(stage.getPublishContextMap())
                .setTargetPath(target.toString())
                .setVolumeCapability(stage.getVolumeCapability())
                .setReadonly(work.getSpec().getSharing() == ClusterVolumeSpec.Sharing.READONLY)
                .putAllSecrets(stage.getSecretsMap())
                .putAllVolumeContext(stage.getVolumeContextMap());
        node("mount volume " + work.getSpec().getAnnotations().getName(), node -> {
            if (stages(node)) {
                var _ = node.nodeStageVolume(stage);
                publish.setStagingTargetPath(staging.toString());
            }
            return node.nodePublishVolume(publish.build());
        });
    }

    void unmount(String volumeId, Path staging, Path target) {
        var request = Unmounting.newBuilder().setVolumeId(volumeId);
        node("unmount it", node -> {
            var _ = node.nodeUnpublishVolume(request.setPath(target.toString()).build());
            return stages(node)
                    ? node.nodeUnstageVolume(request.setPath(staging.toString()).build())
                    : NOTHING;
        });
    }

    private static boolean attaches(ControllerGrpc.ControllerBlockingStub controller) {
        return has(controller.controllerGetCapabilities(NOTHING), CONTROLLER_ATTACHES);
    }

    private static boolean stages(NodeGrpc.NodeBlockingStub node) {
        return has(node.nodeGetCapabilities(NOTHING), NODE_STAGES);
    }

    private static boolean has(Capabilities all, int type) {
        return all.getCapabilitiesList().stream().anyMatch(one -> one.getRpc().getType() == type);
    }

    private static CsiTopology topology(Segments segments) {
        return CsiTopology.newBuilder()
                .putAllSegments(segments.getSegmentsMap())
                .build();
    }

    private static Usage usage(ClusterVolumeSpec spec) {
        boolean one = ClusterVolumes.onOneNode(spec);
        var mode = switch (spec.getSharing()) {
            case READONLY -> one ? Usage.Mode.SINGLE_NODE_READER_ONLY : Usage.Mode.MULTI_NODE_READER_ONLY;
            case ONEWRITER -> one ? Usage.Mode.SINGLE_NODE_WRITER : Usage.Mode.MULTI_NODE_SINGLE_WRITER;
            case ALL, NONE, UNRECOGNIZED -> one ? Usage.Mode.SINGLE_NODE_WRITER : Usage.Mode.MULTI_NODE_MULTI_WRITER;
        };
        return Usage.newBuilder()
                .setMount(Usage.FileSystem.newBuilder()
                        .setFsType(spec.getFsType())
                        .addAllMountFlags(spec.getMountFlagsList()))
                .setAccessMode(Usage.AccessMode.newBuilder().setMode(mode))
                .build();
    }

    private <T> T controller(String what, Function<ControllerGrpc.ControllerBlockingStub, T> call) {
        return call(what, ControllerGrpc.newBlockingStub(channel), call);
    }

    private <T> T node(String what, Function<NodeGrpc.NodeBlockingStub, T> call) {
        return call(what, NodeGrpc.newBlockingStub(channel), call);
    }

    private <S extends AbstractStub<S>, T> T call(String what, S stub, Function<S, T> call) {
        try {
            return call.apply(stub.withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        } catch (StatusRuntimeException e) {
            throw new CsiFailure("driver " + name + " could not " + what, e);
        }
    }

    @Override
    public void close() {
        try {
            // The channel needs the event loop to end its calls.
            channel.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var _ = eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
