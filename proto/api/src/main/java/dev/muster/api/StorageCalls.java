package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about the data in volumes. Most only begin an operation, which is then listed. */
public final class StorageCalls {
    private StorageCalls() {}

    public static Call<ListStorageRequest, ListStorageResponse> listStorage() {
        return ControlCalls.call(
                "ListStorage",
                UserRole.VIEWER,
                ObjectType.VOLUME,
                ListStorageRequest.parser(),
                ListStorageResponse.parser());
    }

    /** What would be lost with a host, or with all hosts. */
    public static Call<GetBackupStatusRequest, GetBackupStatusResponse> getBackupStatus() {
        return ControlCalls.call(
                "GetBackupStatus",
                UserRole.VIEWER,
                ObjectType.VOLUME,
                GetBackupStatusRequest.parser(),
                GetBackupStatusResponse.parser());
    }

    /** Opens or creates the target's repositories, and then stores it. */
    public static Call<SetBackupTargetRequest, SetBackupTargetResponse> setBackupTarget() {
        return ControlCalls.call(
                "SetBackupTarget",
                UserRole.ADMIN,
                ObjectType.CLUSTER,
                SetBackupTargetRequest.parser(),
                SetBackupTargetResponse.parser());
    }

    public static Call<GetBackupTargetRequest, GetBackupTargetResponse> getBackupTarget() {
        return ControlCalls.call(
                "GetBackupTarget",
                UserRole.ADMIN,
                ObjectType.CLUSTER,
                GetBackupTargetRequest.parser(),
                GetBackupTargetResponse.parser());
    }

    /** Deletes nothing at the target. */
    public static Call<RemoveBackupTargetRequest, RemoveBackupTargetResponse> removeBackupTarget() {
        return ControlCalls.call(
                "RemoveBackupTarget",
                UserRole.ADMIN,
                ObjectType.CLUSTER,
                RemoveBackupTargetRequest.parser(),
                RemoveBackupTargetResponse.parser());
    }

    public static Call<BackupVolumeRequest, StorageResponse> backupVolume() {
        return ControlCalls.call(
                "BackupVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                BackupVolumeRequest.parser(),
                StorageResponse.parser());
    }

    public static Call<MoveVolumeRequest, StorageResponse> moveVolume() {
        return ControlCalls.call(
                "MoveVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                MoveVolumeRequest.parser(),
                StorageResponse.parser());
    }

    /** Moves away the volumes of the services on a node. */
    public static Call<MoveNodeVolumesRequest, StorageResponse> moveNodeVolumes() {
        return ControlCalls.call(
                "MoveNodeVolumes",
                UserRole.OPERATOR,
                ObjectType.NODE,
                MoveNodeVolumesRequest.parser(),
                StorageResponse.parser());
    }

    public static Call<RestoreVolumeRequest, StorageResponse> restoreVolume() {
        return ControlCalls.call(
                "RestoreVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                RestoreVolumeRequest.parser(),
                StorageResponse.parser());
    }

    /** Makes the standby copy the volume, after its home is lost. */
    public static Call<PromoteVolumeRequest, StorageResponse> promoteVolume() {
        return ControlCalls.call(
                "PromoteVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                PromoteVolumeRequest.parser(),
                StorageResponse.parser());
    }

    /** Removes the record of a volume, and no data. */
    public static Call<ForgetVolumeRequest, StorageResponse> forgetVolume() {
        return ControlCalls.call(
                "ForgetVolume",
                UserRole.OPERATOR,
                ObjectType.VOLUME,
                ForgetVolumeRequest.parser(),
                StorageResponse.parser());
    }

    public static Call<CancelStorageOperationRequest, StorageResponse> cancelStorageOperation() {
        return ControlCalls.call(
                "CancelStorageOperation",
                UserRole.OPERATOR,
                ObjectType.OBJECT,
                CancelStorageOperationRequest.parser(),
                StorageResponse.parser());
    }
}
