package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about cluster volumes. */
public final class ClusterVolumeCalls {
    private ClusterVolumeCalls() {}

    public static Call<ListClusterVolumesRequest, ListClusterVolumesResponse> list() {
        return ControlCalls.call(
                "ListClusterVolumes",
                UserRole.VIEWER,
                ObjectType.VOLUME,
                ListClusterVolumesRequest.parser(),
                ListClusterVolumesResponse.parser());
    }

    /** Returns before the driver has created it. */
    public static Call<CreateClusterVolumeRequest, ClusterVolumeResponse> create() {
        return ControlCalls.call(
                "CreateClusterVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                CreateClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    public static Call<UpdateClusterVolumeRequest, ClusterVolumeResponse> update() {
        return ControlCalls.call(
                "UpdateClusterVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                UpdateClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    /** Returns before the driver has deleted it. */
    public static Call<RemoveClusterVolumeRequest, ClusterVolumeResponse> remove() {
        return ControlCalls.call(
                "RemoveClusterVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                RemoveClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    /** Takes it from the nodes that cannot unmount it. */
    public static Call<DetachClusterVolumeRequest, ClusterVolumeResponse> detach() {
        return ControlCalls.call(
                "DetachClusterVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                DetachClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }
}
