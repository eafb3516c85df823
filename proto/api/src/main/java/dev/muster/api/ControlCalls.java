package dev.muster.api;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.rpc.Call;

/**
 * All calls of the control API. A reference (an id field of a request) may be an id, a name, or an id prefix.
 *
 * <p>The calls are methods and not constants, so that a command loads only the message classes that it needs and starts
 * faster.
 */
public final class ControlCalls {
    private ControlCalls() {}

    public static Call<GetClusterRequest, GetClusterResponse> getCluster() {
        return call("GetCluster", GetClusterRequest.parser(), GetClusterResponse.parser());
    }

    public static Call<UpdateClusterRequest, UpdateClusterResponse> updateCluster() {
        return call("UpdateCluster", UpdateClusterRequest.parser(), UpdateClusterResponse.parser());
    }

    public static Call<GetUnlockKeyRequest, GetUnlockKeyResponse> getUnlockKey() {
        return call("GetUnlockKey", GetUnlockKeyRequest.parser(), GetUnlockKeyResponse.parser());
    }

    public static Call<GetNodeRequest, GetNodeResponse> getNode() {
        return call("GetNode", GetNodeRequest.parser(), GetNodeResponse.parser());
    }

    public static Call<ListNodesRequest, ListNodesResponse> listNodes() {
        return call("ListNodes", ListNodesRequest.parser(), ListNodesResponse.parser());
    }

    public static Call<UpdateNodeRequest, UpdateNodeResponse> updateNode() {
        return call("UpdateNode", UpdateNodeRequest.parser(), UpdateNodeResponse.parser());
    }

    public static Call<RemoveNodeRequest, RemoveNodeResponse> removeNode() {
        return call("RemoveNode", RemoveNodeRequest.parser(), RemoveNodeResponse.parser());
    }

    public static Call<CreateServiceRequest, CreateServiceResponse> createService() {
        return call("CreateService", CreateServiceRequest.parser(), CreateServiceResponse.parser());
    }

    public static Call<GetServiceRequest, GetServiceResponse> getService() {
        return call("GetService", GetServiceRequest.parser(), GetServiceResponse.parser());
    }

    public static Call<ListServicesRequest, ListServicesResponse> listServices() {
        return call("ListServices", ListServicesRequest.parser(), ListServicesResponse.parser());
    }

    public static Call<UpdateServiceRequest, UpdateServiceResponse> updateService() {
        return call("UpdateService", UpdateServiceRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<PauseUpdateRequest, UpdateServiceResponse> pauseUpdate() {
        return call("PauseUpdate", PauseUpdateRequest.parser(), UpdateServiceResponse.parser());
    }

    public static Call<RemoveServiceRequest, RemoveServiceResponse> removeService() {
        return call("RemoveService", RemoveServiceRequest.parser(), RemoveServiceResponse.parser());
    }

    /** Answers with a stream. Managers also forward this call to their leader, over gRPC. */
    public static Call<ServiceLogsRequest, ServiceLogsResponse> serviceLogs() {
        return call("ServiceLogs", ServiceLogsRequest.parser(), ServiceLogsResponse.parser());
    }

    /** A bidirectional stream. The first request is the order. */
    public static Call<ExecInput, ExecOutput> exec() {
        return call("Exec", ExecInput.parser(), ExecOutput.parser());
    }

    public static Call<GetTaskRequest, GetTaskResponse> getTask() {
        return call("GetTask", GetTaskRequest.parser(), GetTaskResponse.parser());
    }

    public static Call<ListTasksRequest, ListTasksResponse> listTasks() {
        return call("ListTasks", ListTasksRequest.parser(), ListTasksResponse.parser());
    }

    public static Call<CreateSecretRequest, CreateSecretResponse> createSecret() {
        return call("CreateSecret", CreateSecretRequest.parser(), CreateSecretResponse.parser());
    }

    public static Call<GetSecretRequest, GetSecretResponse> getSecret() {
        return call("GetSecret", GetSecretRequest.parser(), GetSecretResponse.parser());
    }

    public static Call<ListSecretsRequest, ListSecretsResponse> listSecrets() {
        return call("ListSecrets", ListSecretsRequest.parser(), ListSecretsResponse.parser());
    }

    public static Call<UpdateSecretRequest, UpdateSecretResponse> updateSecret() {
        return call("UpdateSecret", UpdateSecretRequest.parser(), UpdateSecretResponse.parser());
    }

    public static Call<RemoveSecretRequest, RemoveSecretResponse> removeSecret() {
        return call("RemoveSecret", RemoveSecretRequest.parser(), RemoveSecretResponse.parser());
    }

    public static Call<CreateConfigRequest, CreateConfigResponse> createConfig() {
        return call("CreateConfig", CreateConfigRequest.parser(), CreateConfigResponse.parser());
    }

    public static Call<GetConfigRequest, GetConfigResponse> getConfig() {
        return call("GetConfig", GetConfigRequest.parser(), GetConfigResponse.parser());
    }

    public static Call<ListConfigsRequest, ListConfigsResponse> listConfigs() {
        return call("ListConfigs", ListConfigsRequest.parser(), ListConfigsResponse.parser());
    }

    public static Call<UpdateConfigRequest, UpdateConfigResponse> updateConfig() {
        return call("UpdateConfig", UpdateConfigRequest.parser(), UpdateConfigResponse.parser());
    }

    public static Call<RemoveConfigRequest, RemoveConfigResponse> removeConfig() {
        return call("RemoveConfig", RemoveConfigRequest.parser(), RemoveConfigResponse.parser());
    }

    public static Call<CreateNetworkRequest, CreateNetworkResponse> createNetwork() {
        return call("CreateNetwork", CreateNetworkRequest.parser(), CreateNetworkResponse.parser());
    }

    public static Call<GetNetworkRequest, GetNetworkResponse> getNetwork() {
        return call("GetNetwork", GetNetworkRequest.parser(), GetNetworkResponse.parser());
    }

    public static Call<ListNetworksRequest, ListNetworksResponse> listNetworks() {
        return call("ListNetworks", ListNetworksRequest.parser(), ListNetworksResponse.parser());
    }

    public static Call<RemoveNetworkRequest, RemoveNetworkResponse> removeNetwork() {
        return call("RemoveNetwork", RemoveNetworkRequest.parser(), RemoveNetworkResponse.parser());
    }

    /** Lists the volumes on the disk of one node. */
    public static Call<ListVolumesRequest, ListVolumesResponse> listVolumes() {
        return call("ListVolumes", ListVolumesRequest.parser(), ListVolumesResponse.parser());
    }

    public static Call<RemoveVolumeRequest, RemoveVolumeResponse> removeVolume() {
        return call("RemoveVolume", RemoveVolumeRequest.parser(), RemoveVolumeResponse.parser());
    }

    /** Applies all objects of a stack in one atomic change. */
    public static Call<ApplyStackRequest, ApplyStackResponse> applyStack() {
        return call("ApplyStack", ApplyStackRequest.parser(), ApplyStackResponse.parser());
    }

    public static Call<RemoveStackRequest, RemoveStackResponse> removeStack() {
        return call("RemoveStack", RemoveStackRequest.parser(), RemoveStackResponse.parser());
    }

    public static Call<CreateClientRequest, CreateClientResponse> createClient() {
        return call("CreateClient", CreateClientRequest.parser(), CreateClientResponse.parser());
    }

    public static Call<ListClientsRequest, ListClientsResponse> listClients() {
        return call("ListClients", ListClientsRequest.parser(), ListClientsResponse.parser());
    }

    public static Call<RemoveClientRequest, RemoveClientResponse> removeClient() {
        return call("RemoveClient", RemoveClientRequest.parser(), RemoveClientResponse.parser());
    }

    /** Lists the recorded actions and their actors. */
    public static Call<ListAuditRequest, ListAuditResponse> listAudit() {
        return call("ListAudit", ListAuditRequest.parser(), ListAuditResponse.parser());
    }

    public static Call<CreateUserRequest, CreateUserResponse> createUser() {
        return call("CreateUser", CreateUserRequest.parser(), CreateUserResponse.parser());
    }

    public static Call<ListUsersRequest, ListUsersResponse> listUsers() {
        return call("ListUsers", ListUsersRequest.parser(), ListUsersResponse.parser());
    }

    public static Call<UpdateUserRequest, UpdateUserResponse> updateUser() {
        return call("UpdateUser", UpdateUserRequest.parser(), UpdateUserResponse.parser());
    }

    public static Call<RemoveUserRequest, RemoveUserResponse> removeUser() {
        return call("RemoveUser", RemoveUserRequest.parser(), RemoveUserResponse.parser());
    }

    /** Lists the kept revisions of a service. */
    public static Call<ServiceHistoryRequest, ServiceHistoryResponse> serviceHistory() {
        return call("ServiceHistory", ServiceHistoryRequest.parser(), ServiceHistoryResponse.parser());
    }

    private static <Q extends MessageLite, R extends MessageLite> Call<Q, R> call(
            String method, Parser<Q> requests, Parser<R> responses) {
        return new Call<>("muster.v1.Control/" + method, requests, responses);
    }
}
