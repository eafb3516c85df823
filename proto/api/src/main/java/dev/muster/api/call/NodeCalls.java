package dev.muster.api.call;

import static dev.muster.rpc.ObjectType.CONTAINER;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.Recorded.OUTCOME;
import static dev.muster.rpc.Recorded.REQUEST;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.api.*;
import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;

/**
 * All calls that users make to the local daemon. They are available before any cluster exists.
 *
 * <p>The calls are methods for the same reason as in {@link ControlCalls}.
 */
public final class NodeCalls {
    private NodeCalls() {}

    public static Call<InitRequest, InitResponse> init() {
        return call("Init", ADMIN, OBJECT, InitRequest.parser(), InitResponse.parser());
    }

    public static Call<JoinRequest, JoinResponse> join() {
        return call("Join", ADMIN, OBJECT, JoinRequest.parser(), JoinResponse.parser());
    }

    /** Tests the ports between this host, which is in no cluster, and the nodes of one. Bidirectional. */
    public static Call<ProbeClusterRequest, ProbeClusterResponse> probeCluster() {
        return call(
                "ProbeCluster",
                Rule.of(ADMIN, "ProbeCluster", OBJECT).recording(REQUEST),
                ProbeClusterRequest.parser(),
                ProbeClusterResponse.parser());
    }

    public static Call<LeaveRequest, LeaveResponse> leave() {
        return call("Leave", ADMIN, OBJECT, LeaveRequest.parser(), LeaveResponse.parser());
    }

    /** Gives this node a new address. Its tasks keep running. */
    public static Call<SetAddressRequest, SetAddressResponse> setAddress() {
        return call(
                "SetAddress",
                Rule.of(ADMIN, "SetAddress", OBJECT).recording(OUTCOME),
                SetAddressRequest.parser(),
                SetAddressResponse.parser());
    }

    public static Call<UnlockRequest, UnlockResponse> unlock() {
        return call("Unlock", ADMIN, OBJECT, UnlockRequest.parser(), UnlockResponse.parser());
    }

    /** Streams a backup file of the whole cluster from this manager. */
    public static Call<BackupRequest, BackupResponse> backup() {
        return call(
                "Backup",
                Rule.of(ADMIN, "Backup", OBJECT).recording(REQUEST),
                BackupRequest.parser(),
                BackupResponse.parser());
    }

    /** Sends the cluster's state from this manager to the backup target. */
    public static Call<SendStateRequest, SendStateResponse> sendState() {
        return call(
                "SendState",
                Rule.of(ADMIN, "SendState", OBJECT).recording(REQUEST),
                SendStateRequest.parser(),
                SendStateResponse.parser());
    }

    /** Records that a backup is complete. Only the client knows whether it could write the file. */
    public static Call<ConfirmBackupRequest, ConfirmBackupResponse> confirmBackup() {
        return call("ConfirmBackup", ADMIN, OBJECT, ConfirmBackupRequest.parser(), ConfirmBackupResponse.parser());
    }

    /** Makes this node, which is in no cluster, the only manager of the cluster in the backup file. */
    public static Call<RestoreRequest, RestoreResponse> restore() {
        return call("Restore", ADMIN, OBJECT, RestoreRequest.parser(), RestoreResponse.parser());
    }

    /** Restores from a file that is not on this host, and that the client streams. */
    public static Call<RestoreUploadRequest, RestoreResponse> restoreUpload() {
        return call("RestoreUpload", ADMIN, OBJECT, RestoreUploadRequest.parser(), RestoreResponse.parser());
    }

    /** Reads the Docker Swarm of which this host is a manager, and changes nothing. */
    public static Call<PlanMigrationRequest, PlanMigrationResponse> planMigration() {
        return call("PlanMigration", ADMIN, OBJECT, PlanMigrationRequest.parser(), PlanMigrationResponse.parser());
    }

    /** Has the leader move groups of that swarm's services to this cluster. */
    public static Call<RunMigrationRequest, MigrationsResponse> runMigration() {
        return call("RunMigration", ADMIN, OBJECT, RunMigrationRequest.parser(), MigrationsResponse.parser());
    }

    public static Call<NodeInfoRequest, NodeInfoResponse> nodeInfo() {
        return call("NodeInfo", VIEWER, OBJECT, NodeInfoRequest.parser(), NodeInfoResponse.parser());
    }

    /** A link that signs one browser in to the dashboard of this manager. */
    public static Call<DashboardRequest, DashboardResponse> dashboard() {
        return call("Dashboard", ADMIN, OBJECT, DashboardRequest.parser(), DashboardResponse.parser());
    }

    /** Creates a stand-alone container on this host. All other operations on it use Docker's routes. */
    public static Call<StandaloneSpec, CreateContainerResponse> createContainer() {
        return call("CreateContainer", OPERATOR, CONTAINER, StandaloneSpec.parser(), CreateContainerResponse.parser());
    }

    public static Call<VersionRequest, VersionResponse> version() {
        return call("Version", VIEWER, OBJECT, VersionRequest.parser(), VersionResponse.parser());
    }

    private static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, UserRole role, ObjectType type, Parser<Q> requests, Parser<R> responses) {
        return call(method, Rule.of(role, method, type), requests, responses);
    }

    private static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, Rule rule, Parser<Q> requests, Parser<R> responses) {
        return new Call<>("muster.v1.NodeControl/" + method, rule, requests, responses);
    }
}
