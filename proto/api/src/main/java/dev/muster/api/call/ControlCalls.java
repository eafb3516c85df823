package dev.muster.api.call;

import static dev.muster.rpc.ObjectType.CLIENT;
import static dev.muster.rpc.ObjectType.CLUSTER;
import static dev.muster.rpc.ObjectType.CONFIG;
import static dev.muster.rpc.ObjectType.NETWORK;
import static dev.muster.rpc.ObjectType.NODE;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.ObjectType.REGISTRY;
import static dev.muster.rpc.ObjectType.SECRET;
import static dev.muster.rpc.ObjectType.SERVICE;
import static dev.muster.rpc.ObjectType.STACK;
import static dev.muster.rpc.ObjectType.TASK;
import static dev.muster.rpc.ObjectType.USER;
import static dev.muster.rpc.ObjectType.VOLUME;
import static dev.muster.rpc.Recorded.OUTCOME;
import static dev.muster.rpc.Recorded.SERVICE_VALUES;
import static dev.muster.rpc.Recorded.TOKENS;
import static dev.muster.rpc.Recorded.VALUES;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.RESPONDER;
import static dev.muster.rpc.UserRole.VIEWER;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.api.*;
import dev.muster.api.ConfirmRestoreRequest;
import dev.muster.api.ConfirmRestoreResponse;
import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;

/**
 * All calls of the control API. A reference (an id field of a request) may be an id, a name, or an id prefix.
 *
 * <p>The calls are methods and not constants, so that a command loads only the message classes that it needs and starts
 * faster.
 */
public final class ControlCalls {
    private ControlCalls() {}

    public static Call<GetClusterRequest, GetClusterResponse> getCluster() {
        return call(
                "GetCluster",
                Rule.of(VIEWER, "ShowJoinTokens", OBJECT).recording(TOKENS),
                GetClusterRequest.parser(),
                GetClusterResponse.parser());
    }

    public static Call<UpdateClusterRequest, UpdateClusterResponse> updateCluster() {
        return call("UpdateCluster", ADMIN, CLUSTER, UpdateClusterRequest.parser(), UpdateClusterResponse.parser());
    }

    public static Call<ConfirmRestoreRequest, ConfirmRestoreResponse> confirmRestore() {
        return call("ConfirmRestore", ADMIN, CLUSTER, ConfirmRestoreRequest.parser(), ConfirmRestoreResponse.parser());
    }

    public static Call<GetUnlockKeyRequest, GetUnlockKeyResponse> getUnlockKey() {
        return call(
                "GetUnlockKey",
                Rule.of(ADMIN, "ShowUnlockKey", OBJECT).recording(OUTCOME),
                GetUnlockKeyRequest.parser(),
                GetUnlockKeyResponse.parser());
    }

    public static Call<GetNodeRequest, GetNodeResponse> getNode() {
        return call("GetNode", VIEWER, NODE, GetNodeRequest.parser(), GetNodeResponse.parser());
    }

    public static Call<GetNodeProgressRequest, GetNodeProgressResponse> getNodeProgress() {
        return call("GetNodeProgress", VIEWER, NODE, GetNodeProgressRequest.parser(), GetNodeProgressResponse.parser());
    }

    public static Call<ListNodesRequest, ListNodesResponse> listNodes() {
        return call("ListNodes", VIEWER, NODE, ListNodesRequest.parser(), ListNodesResponse.parser());
    }

    public static Call<UpdateNodeRequest, UpdateNodeResponse> updateNode() {
        return call("UpdateNode", ADMIN, NODE, UpdateNodeRequest.parser(), UpdateNodeResponse.parser());
    }

    public static Call<ApproveNodeRequest, ApproveNodeResponse> approveNode() {
        return call("ApproveNode", ADMIN, NODE, ApproveNodeRequest.parser(), ApproveNodeResponse.parser());
    }

    public static Call<RemoveNodeRequest, RemoveNodeResponse> removeNode() {
        return call("RemoveNode", ADMIN, NODE, RemoveNodeRequest.parser(), RemoveNodeResponse.parser());
    }

    /** Lists the containers, images and volumes on the disk of one node, or its own networks. */
    public static Call<NodeContentsRequest, NodeContents> nodeContents() {
        return call("ListNodeContents", VIEWER, NODE, NodeContentsRequest.parser(), NodeContents.parser());
    }

    /** Lists what a clean-up of a node would remove. */
    public static Call<PlanPruneRequest, PrunePlan> planPrune() {
        return call("PlanPrune", OPERATOR, NODE, PlanPruneRequest.parser(), PrunePlan.parser());
    }

    /** Removes those items of a plan that are still unused. */
    public static Call<PruneNodeRequest, PruneNodeResponse> pruneNode() {
        return call("PruneNode", OPERATOR, NODE, PruneNodeRequest.parser(), PruneNodeResponse.parser());
    }

    /** Lets nodes test the ports between themselves and a host that runs {@link NodeCalls#probeCluster}. */
    public static Call<ProbeNewHostRequest, ProbeNewHostResponse> probeNewHost() {
        return call(
                "ProbeNewHost",
                Rule.of(ADMIN, "ProbeNewHost", OBJECT).recording(OUTCOME),
                ProbeNewHostRequest.parser(),
                ProbeNewHostResponse.parser());
    }

    public static Call<CreateServiceRequest, CreateServiceResponse> createService() {
        return call("CreateService", OPERATOR, SERVICE, CreateServiceRequest.parser(), CreateServiceResponse.parser());
    }

    public static Call<GetServiceRequest, GetServiceResponse> getService() {
        return call(
                "GetService",
                Rule.of(VIEWER, "ShowValues", SERVICE).recording(SERVICE_VALUES),
                GetServiceRequest.parser(),
                GetServiceResponse.parser());
    }

    public static Call<ListServicesRequest, ListServicesResponse> listServices() {
        return call(
                "ListServices",
                Rule.of(VIEWER, "ShowValues", SERVICE).recording(VALUES),
                ListServicesRequest.parser(),
                ListServicesResponse.parser());
    }

    public static Call<UpdateServiceRequest, UpdateServiceResponse> updateService() {
        return call("UpdateService", RESPONDER, SERVICE, UpdateServiceRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<PauseUpdateRequest, UpdateServiceResponse> pauseUpdate() {
        return call("PauseUpdate", RESPONDER, SERVICE, PauseUpdateRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<StopServiceRequest, UpdateServiceResponse> stopService() {
        return call("StopService", RESPONDER, SERVICE, StopServiceRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<StartServiceRequest, UpdateServiceResponse> startService() {
        return call("StartService", RESPONDER, SERVICE, StartServiceRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<RemoveServiceRequest, RemoveServiceResponse> removeService() {
        return call("RemoveService", OPERATOR, SERVICE, RemoveServiceRequest.parser(), RemoveServiceResponse.parser());
    }

    /** Answers with a stream. Managers also forward this call to their leader, over gRPC. */
    public static Call<ServiceLogsRequest, ServiceLogsResponse> serviceLogs() {
        return call("ServiceLogs", VIEWER, SERVICE, ServiceLogsRequest.parser(), ServiceLogsResponse.parser());
    }

    /** A bidirectional stream. The first request is the order. */
    public static Call<ExecInput, ExecOutput> exec() {
        return call("Exec", OPERATOR, TASK, ExecInput.parser(), ExecOutput.parser());
    }

    public static Call<GetTaskRequest, GetTaskResponse> getTask() {
        return call(
                "GetTask",
                Rule.of(VIEWER, "ShowValues", TASK).recording(VALUES),
                GetTaskRequest.parser(),
                GetTaskResponse.parser());
    }

    public static Call<ListTasksRequest, ListTasksResponse> listTasks() {
        return call(
                "ListTasks",
                Rule.of(VIEWER, "ShowValues", TASK).recording(VALUES),
                ListTasksRequest.parser(),
                ListTasksResponse.parser());
    }

    /** Gives a task's slot a new task, whatever the restart policy is. */
    public static Call<ReplaceTaskRequest, ReplaceTaskResponse> replaceTask() {
        return call("ReplaceTask", RESPONDER, TASK, ReplaceTaskRequest.parser(), ReplaceTaskResponse.parser());
    }

    public static Call<CreateSecretRequest, CreateSecretResponse> createSecret() {
        return call("CreateSecret", OPERATOR, SECRET, CreateSecretRequest.parser(), CreateSecretResponse.parser());
    }

    public static Call<GetSecretRequest, GetSecretResponse> getSecret() {
        return call("GetSecret", VIEWER, SECRET, GetSecretRequest.parser(), GetSecretResponse.parser());
    }

    public static Call<ListSecretsRequest, ListSecretsResponse> listSecrets() {
        return call("ListSecrets", VIEWER, SECRET, ListSecretsRequest.parser(), ListSecretsResponse.parser());
    }

    public static Call<UpdateSecretRequest, UpdateSecretResponse> updateSecret() {
        return call("UpdateSecret", OPERATOR, SECRET, UpdateSecretRequest.parser(), UpdateSecretResponse.parser());
    }

    public static Call<RemoveSecretRequest, RemoveSecretResponse> removeSecret() {
        return call("RemoveSecret", OPERATOR, SECRET, RemoveSecretRequest.parser(), RemoveSecretResponse.parser());
    }

    public static Call<CreateConfigRequest, CreateConfigResponse> createConfig() {
        return call("CreateConfig", OPERATOR, CONFIG, CreateConfigRequest.parser(), CreateConfigResponse.parser());
    }

    public static Call<GetConfigRequest, GetConfigResponse> getConfig() {
        return call("GetConfig", VIEWER, CONFIG, GetConfigRequest.parser(), GetConfigResponse.parser());
    }

    public static Call<ListConfigsRequest, ListConfigsResponse> listConfigs() {
        return call("ListConfigs", VIEWER, CONFIG, ListConfigsRequest.parser(), ListConfigsResponse.parser());
    }

    public static Call<UpdateConfigRequest, UpdateConfigResponse> updateConfig() {
        return call("UpdateConfig", OPERATOR, CONFIG, UpdateConfigRequest.parser(), UpdateConfigResponse.parser());
    }

    public static Call<RemoveConfigRequest, RemoveConfigResponse> removeConfig() {
        return call("RemoveConfig", OPERATOR, CONFIG, RemoveConfigRequest.parser(), RemoveConfigResponse.parser());
    }

    /** Only admins may name a credential helper. */
    public static Call<SetRegistryLoginRequest, SetRegistryLoginResponse> setRegistryLogin() {
        return call(
                "SetRegistryLogin",
                OPERATOR,
                REGISTRY,
                SetRegistryLoginRequest.parser(),
                SetRegistryLoginResponse.parser());
    }

    public static Call<ListRegistryLoginsRequest, ListRegistryLoginsResponse> listRegistryLogins() {
        return call(
                "ListRegistryLogins",
                VIEWER,
                REGISTRY,
                ListRegistryLoginsRequest.parser(),
                ListRegistryLoginsResponse.parser());
    }

    public static Call<RemoveRegistryLoginRequest, RemoveRegistryLoginResponse> removeRegistryLogin() {
        return call(
                "RemoveRegistryLogin",
                OPERATOR,
                REGISTRY,
                RemoveRegistryLoginRequest.parser(),
                RemoveRegistryLoginResponse.parser());
    }

    public static Call<CreateNetworkRequest, CreateNetworkResponse> createNetwork() {
        return call("CreateNetwork", OPERATOR, NETWORK, CreateNetworkRequest.parser(), CreateNetworkResponse.parser());
    }

    public static Call<GetNetworkRequest, GetNetworkResponse> getNetwork() {
        return call("GetNetwork", VIEWER, NETWORK, GetNetworkRequest.parser(), GetNetworkResponse.parser());
    }

    public static Call<ListNetworksRequest, ListNetworksResponse> listNetworks() {
        return call("ListNetworks", VIEWER, NETWORK, ListNetworksRequest.parser(), ListNetworksResponse.parser());
    }

    public static Call<RemoveNetworkRequest, RemoveNetworkResponse> removeNetwork() {
        return call("RemoveNetwork", OPERATOR, NETWORK, RemoveNetworkRequest.parser(), RemoveNetworkResponse.parser());
    }

    /** Lists the volumes on the disk of one node. */
    public static Call<ListVolumesRequest, ListVolumesResponse> listVolumes() {
        return call("ListVolumes", VIEWER, VOLUME, ListVolumesRequest.parser(), ListVolumesResponse.parser());
    }

    public static Call<RemoveVolumeRequest, RemoveVolumeResponse> removeVolume() {
        return call("RemoveVolume", OPERATOR, VOLUME, RemoveVolumeRequest.parser(), RemoveVolumeResponse.parser());
    }

    /** Applies all objects of a stack in one atomic change. */
    public static Call<ApplyStackRequest, ApplyStackResponse> applyStack() {
        return call("ApplyStack", OPERATOR, STACK, ApplyStackRequest.parser(), ApplyStackResponse.parser());
    }

    public static Call<RemoveStackRequest, RemoveStackResponse> removeStack() {
        return call("RemoveStack", OPERATOR, STACK, RemoveStackRequest.parser(), RemoveStackResponse.parser());
    }

    public static Call<CreateClientRequest, CreateClientResponse> createClient() {
        return call("CreateClient", ADMIN, CLIENT, CreateClientRequest.parser(), CreateClientResponse.parser());
    }

    public static Call<ListClientsRequest, ListClientsResponse> listClients() {
        return call("ListClients", ADMIN, CLIENT, ListClientsRequest.parser(), ListClientsResponse.parser());
    }

    public static Call<RemoveClientRequest, RemoveClientResponse> removeClient() {
        return call("RemoveClient", ADMIN, CLIENT, RemoveClientRequest.parser(), RemoveClientResponse.parser());
    }

    /** Lists the recorded actions and their actors. */
    public static Call<ListAuditRequest, ListAuditResponse> listAudit() {
        return call("ListAudit", ADMIN, OBJECT, ListAuditRequest.parser(), ListAuditResponse.parser());
    }

    public static Call<CreateUserRequest, CreateUserResponse> createUser() {
        return call("CreateUser", ADMIN, USER, CreateUserRequest.parser(), CreateUserResponse.parser());
    }

    public static Call<ListUsersRequest, ListUsersResponse> listUsers() {
        return call("ListUsers", ADMIN, USER, ListUsersRequest.parser(), ListUsersResponse.parser());
    }

    public static Call<UpdateUserRequest, UpdateUserResponse> updateUser() {
        return call("UpdateUser", ADMIN, USER, UpdateUserRequest.parser(), UpdateUserResponse.parser());
    }

    public static Call<RemoveUserRequest, RemoveUserResponse> removeUser() {
        return call("RemoveUser", ADMIN, USER, RemoveUserRequest.parser(), RemoveUserResponse.parser());
    }

    /** Removes a user's second factor, and signs the user out. */
    public static Call<ResetSecondFactorRequest, ResetSecondFactorResponse> resetSecondFactor() {
        return call(
                "ResetSecondFactor",
                ADMIN,
                USER,
                ResetSecondFactorRequest.parser(),
                ResetSecondFactorResponse.parser());
    }

    /** Sets whether all users with a password need a second factor. */
    public static Call<RequireSecondFactorRequest, RequireSecondFactorResponse> requireSecondFactor() {
        return call(
                "RequireSecondFactor",
                ADMIN,
                USER,
                RequireSecondFactorRequest.parser(),
                RequireSecondFactorResponse.parser());
    }

    /** Lists the kept revisions of a service. */
    public static Call<ServiceHistoryRequest, ServiceHistoryResponse> serviceHistory() {
        return call(
                "ServiceHistory",
                Rule.of(VIEWER, "ShowValues", SERVICE).recording(SERVICE_VALUES),
                ServiceHistoryRequest.parser(),
                ServiceHistoryResponse.parser());
    }

    static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, UserRole role, ObjectType type, Parser<Q> requests, Parser<R> responses) {
        return call(method, Rule.of(role, method, type), requests, responses);
    }

    static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, Rule rule, Parser<Q> requests, Parser<R> responses) {
        return new Call<>("muster.v1.Control/" + method, rule, requests, responses);
    }
}
