package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.CLUSTER;
import static dev.muster.rpc.ObjectType.NODE;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.ObjectType.VOLUME;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.GetBackupStatusRequest;
import dev.muster.api.GetBackupStatusResponse;
import dev.muster.api.GetBackupTargetRequest;
import dev.muster.api.GetBackupTargetResponse;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.ListStorageResponse;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.PreviewStorageRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RemoveBackupTargetRequest;
import dev.muster.api.RemoveBackupTargetResponse;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.SetBackupTargetResponse;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.StorageResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about the data in volumes. Most only begin an operation, which is then listed. */
public final class StorageCalls {
    private StorageCalls() {}

    public static Call<ListStorageRequest, ListStorageResponse> listStorage() {
        return call("ListStorage", VIEWER, VOLUME, ListStorageRequest.parser(), ListStorageResponse.parser());
    }

    /** What would be lost with a host, or with all hosts. */
    public static Call<GetBackupStatusRequest, GetBackupStatusResponse> getBackupStatus() {
        return call(
                "GetBackupStatus", VIEWER, VOLUME, GetBackupStatusRequest.parser(), GetBackupStatusResponse.parser());
    }

    /** Opens or creates the target's repositories, and then stores it. */
    public static Call<SetBackupTargetRequest, SetBackupTargetResponse> setBackupTarget() {
        return call(
                "SetBackupTarget", ADMIN, CLUSTER, SetBackupTargetRequest.parser(), SetBackupTargetResponse.parser());
    }

    public static Call<GetBackupTargetRequest, GetBackupTargetResponse> getBackupTarget() {
        return call(
                "GetBackupTarget", ADMIN, CLUSTER, GetBackupTargetRequest.parser(), GetBackupTargetResponse.parser());
    }

    /** Deletes nothing at the target. */
    public static Call<RemoveBackupTargetRequest, RemoveBackupTargetResponse> removeBackupTarget() {
        return call(
                "RemoveBackupTarget",
                ADMIN,
                CLUSTER,
                RemoveBackupTargetRequest.parser(),
                RemoveBackupTargetResponse.parser());
    }

    public static Call<BackupVolumeRequest, StorageResponse> backupVolume() {
        return call("BackupVolume", OPERATOR, VOLUME, BackupVolumeRequest.parser(), StorageResponse.parser());
    }

    public static Call<MoveVolumeRequest, StorageResponse> moveVolume() {
        return call("MoveVolume", OPERATOR, VOLUME, MoveVolumeRequest.parser(), StorageResponse.parser());
    }

    /** Moves away the volumes of the services on a node. */
    public static Call<SpreadVolumesRequest, StorageResponse> spreadVolumes() {
        return call("SpreadVolumes", OPERATOR, OBJECT, SpreadVolumesRequest.parser(), StorageResponse.parser());
    }

    public static Call<MoveNodeVolumesRequest, StorageResponse> moveNodeVolumes() {
        return call("MoveNodeVolumes", OPERATOR, NODE, MoveNodeVolumesRequest.parser(), StorageResponse.parser());
    }

    public static Call<RestoreVolumeRequest, StorageResponse> restoreVolume() {
        return call("RestoreVolume", OPERATOR, VOLUME, RestoreVolumeRequest.parser(), StorageResponse.parser());
    }

    /** Makes the standby copy the volume, after its home or its data is lost. */
    public static Call<PromoteVolumeRequest, StorageResponse> promoteVolume() {
        return call("PromoteVolume", OPERATOR, VOLUME, PromoteVolumeRequest.parser(), StorageResponse.parser());
    }

    /** Makes what a node has the data of the volume. Newer copies are set aside. */
    public static Call<AdoptVolumeRequest, StorageResponse> adoptVolume() {
        return call("AdoptVolume", OPERATOR, VOLUME, AdoptVolumeRequest.parser(), StorageResponse.parser());
    }

    /** Removes the record of a volume, and no data. */
    public static Call<ForgetVolumeRequest, StorageResponse> forgetVolume() {
        return call("ForgetVolume", OPERATOR, VOLUME, ForgetVolumeRequest.parser(), StorageResponse.parser());
    }

    /** What a restore, a promotion, an adoption or forgetting a volume would do. */
    public static Call<PreviewStorageRequest, StorageResponse> previewStorage() {
        return call("PreviewStorage", OPERATOR, VOLUME, PreviewStorageRequest.parser(), StorageResponse.parser());
    }

    public static Call<CancelStorageOperationRequest, StorageResponse> cancelStorageOperation() {
        return call(
                "CancelStorageOperation",
                OPERATOR,
                OBJECT,
                CancelStorageOperationRequest.parser(),
                StorageResponse.parser());
    }
}
