package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.VOLUME;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.ClusterVolumeResponse;
import dev.muster.api.CreateClusterVolumeRequest;
import dev.muster.api.DetachClusterVolumeRequest;
import dev.muster.api.ListClusterVolumesRequest;
import dev.muster.api.ListClusterVolumesResponse;
import dev.muster.api.RemoveClusterVolumeRequest;
import dev.muster.api.UpdateClusterVolumeRequest;
import dev.muster.rpc.Call;

/** The calls of the control API about cluster volumes. */
public final class ClusterVolumeCalls {
    private ClusterVolumeCalls() {}

    public static Call<ListClusterVolumesRequest, ListClusterVolumesResponse> list() {
        return call(
                "ListClusterVolumes",
                VIEWER,
                VOLUME,
                ListClusterVolumesRequest.parser(),
                ListClusterVolumesResponse.parser());
    }

    /** Returns before the driver has created it. */
    public static Call<CreateClusterVolumeRequest, ClusterVolumeResponse> create() {
        return call(
                "CreateClusterVolume",
                OPERATOR,
                VOLUME,
                CreateClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    public static Call<UpdateClusterVolumeRequest, ClusterVolumeResponse> update() {
        return call(
                "UpdateClusterVolume",
                OPERATOR,
                VOLUME,
                UpdateClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    /** Returns before the driver has deleted it. */
    public static Call<RemoveClusterVolumeRequest, ClusterVolumeResponse> remove() {
        return call(
                "RemoveClusterVolume",
                OPERATOR,
                VOLUME,
                RemoveClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }

    /** Takes it from the nodes that cannot unmount it. */
    public static Call<DetachClusterVolumeRequest, ClusterVolumeResponse> detach() {
        return call(
                "DetachClusterVolume",
                OPERATOR,
                VOLUME,
                DetachClusterVolumeRequest.parser(),
                ClusterVolumeResponse.parser());
    }
}
