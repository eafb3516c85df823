package dev.muster.api;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.rpc.Call;

/**
 * All calls that users make to the local daemon. They are available before any cluster exists.
 *
 * <p>The calls are methods for the same reason as in {@link ControlCalls}.
 */
public final class NodeCalls {
    private NodeCalls() {}

    public static Call<InitRequest, InitResponse> init() {
        return call("Init", InitRequest.parser(), InitResponse.parser());
    }

    public static Call<JoinRequest, JoinResponse> join() {
        return call("Join", JoinRequest.parser(), JoinResponse.parser());
    }

    public static Call<LeaveRequest, LeaveResponse> leave() {
        return call("Leave", LeaveRequest.parser(), LeaveResponse.parser());
    }

    public static Call<UnlockRequest, UnlockResponse> unlock() {
        return call("Unlock", UnlockRequest.parser(), UnlockResponse.parser());
    }

    /** Streams a backup file of the whole cluster from this manager. */
    public static Call<BackupRequest, BackupResponse> backup() {
        return call("Backup", BackupRequest.parser(), BackupResponse.parser());
    }

    /** Makes this node, which is in no cluster, the only manager of the cluster in the backup file. */
    public static Call<RestoreRequest, RestoreResponse> restore() {
        return call("Restore", RestoreRequest.parser(), RestoreResponse.parser());
    }

    /** Restores from a file that is not on this host, and that the client streams. */
    public static Call<RestoreUploadRequest, RestoreResponse> restoreUpload() {
        return call("RestoreUpload", RestoreUploadRequest.parser(), RestoreResponse.parser());
    }

    public static Call<NodeInfoRequest, NodeInfoResponse> nodeInfo() {
        return call("NodeInfo", NodeInfoRequest.parser(), NodeInfoResponse.parser());
    }

    /** A link that signs one browser in to the dashboard of this manager. */
    public static Call<DashboardRequest, DashboardResponse> dashboard() {
        return call("Dashboard", DashboardRequest.parser(), DashboardResponse.parser());
    }

    /** Creates a stand-alone container on this host. All other operations on it use Docker's routes. */
    public static Call<StandaloneSpec, CreateContainerResponse> createContainer() {
        return call("CreateContainer", StandaloneSpec.parser(), CreateContainerResponse.parser());
    }

    public static Call<VersionRequest, VersionResponse> version() {
        return call("Version", VersionRequest.parser(), VersionResponse.parser());
    }

    private static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, Parser<Q> requests, Parser<R> responses) {
        return new Call<>("muster.v1.NodeControl/" + method, requests, responses);
    }
}
