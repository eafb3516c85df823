package dev.muster.api.channel;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.api.AddressCheck;
import dev.muster.api.ContainerOrder;
import dev.muster.api.ContainerRequest;
import dev.muster.api.DelayClientsRequest;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.FloatingAddress;
import dev.muster.api.HandOverRequest;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.api.ProgramVersion;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.PullRequest;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.RemoveVolumeResponse;
import dev.muster.api.SecretSpec;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmReport;
import dev.muster.api.SwarmSecretRequest;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.TaskHealth;
import dev.muster.api.TaskHealthRequest;

/**
 * The declaration of a call that a manager makes to a node. It begins with a request. Then the caller may send inputs,
 * and the node sends outputs until the call succeeds or fails.
 *
 * @param name identifies the call between nodes, so it never changes
 */
public record NodeCall<Q extends MessageLite, I extends MessageLite, O extends MessageLite>(
        String name, Parser<Q> requests, Parser<I> inputs, Parser<O> outputs) {
    /** Runs a command in a container. The call succeeds whatever the command's exit code is. */
    public static final NodeCall<ExecOrder, ExecInput, ExecOutput> EXEC =
            new NodeCall<>("Exec", ExecOrder.parser(), ExecInput.parser(), ExecOutput.parser());

    /** Answers an HTTP request for a container. The call succeeds if the response is complete, whatever its status. */
    public static final NodeCall<ContainerRequest, RelayInput, RelayOutput> RELAY =
            new NodeCall<>("Relay", ContainerRequest.parser(), RelayInput.parser(), RelayOutput.parser());

    public static final NodeCall<ListVolumesRequest, Empty, ListVolumesResponse> LIST_VOLUMES =
            new NodeCall<>("ListVolumes", ListVolumesRequest.parser(), Empty.parser(), ListVolumesResponse.parser());

    public static final NodeCall<RemoveVolumeRequest, Empty, RemoveVolumeResponse> REMOVE_VOLUME =
            new NodeCall<>("RemoveVolume", RemoveVolumeRequest.parser(), Empty.parser(), RemoveVolumeResponse.parser());

    public static final NodeCall<NodeContentsRequest, Empty, NodeContents> CONTENTS =
            new NodeCall<>("Contents", NodeContentsRequest.parser(), Empty.parser(), NodeContents.parser());

    public static final NodeCall<PruneNodeRequest, Empty, PruneNodeResponse> PRUNE =
            new NodeCall<>("Prune", PruneNodeRequest.parser(), Empty.parser(), PruneNodeResponse.parser());

    public static final NodeCall<TaskHealthRequest, Empty, TaskHealth> TASK_HEALTH =
            new NodeCall<>("TaskHealth", TaskHealthRequest.parser(), Empty.parser(), TaskHealth.parser());

    /** Lists a directory in a task's container, or reads a file. */
    public static final NodeCall<TaskFileRequest, Empty, TaskFile> TASK_FILE =
            new NodeCall<>("TaskFile", TaskFileRequest.parser(), Empty.parser(), TaskFile.parser());

    /** Tests the ports between the node and a host that is about to join. */
    public static final NodeCall<PortProbeSpec, Empty, PortReport> PROBE_PORTS =
            new NodeCall<>("ProbePorts", PortProbeSpec.parser(), Empty.parser(), PortReport.parser());

    /** Tells whether the node could hold an address, whose only candidate is that node. */
    public static final NodeCall<FloatingAddress, Empty, AddressCheck> CHECK_ADDRESS =
            new NodeCall<>("CheckAddress", FloatingAddress.parser(), Empty.parser(), AddressCheck.parser());

    /** Tells whether a manager can decrypt files. Its problem is a sentence with the remedy. */
    public static final NodeCall<Empty, Empty, ProgramVersion> CHECK_SOPS =
            new NodeCall<>("CheckSops", Empty.parser(), Empty.parser(), ProgramVersion.parser());

    /** This and the following calls of a migration fail with UNAVAILABLE if a repetition may help. */
    public static final NodeCall<DockerHostRequest, Empty, DockerHost> INSPECT_DOCKER =
            new NodeCall<>("InspectDocker", DockerHostRequest.parser(), Empty.parser(), DockerHost.parser());

    /** For a manager of the swarm. */
    public static final NodeCall<SwarmOrder, Empty, SwarmReport> ORDER_SWARM =
            new NodeCall<>("OrderSwarm", SwarmOrder.parser(), Empty.parser(), SwarmReport.parser());

    /** For a manager of the swarm. The request's node may be another one. */
    public static final NodeCall<MountSecretsRequest, Empty, Empty> MOUNT_SWARM_SECRETS =
            new NodeCall<>("MountSwarmSecrets", MountSecretsRequest.parser(), Empty.parser(), Empty.parser());

    /** Reads the data of a secret from that task, on its node. */
    public static final NodeCall<SwarmSecretRequest, Empty, SecretSpec> READ_SWARM_SECRET =
            new NodeCall<>("ReadSwarmSecret", SwarmSecretRequest.parser(), Empty.parser(), SecretSpec.parser());

    public static final NodeCall<PullRequest, Empty, Empty> PULL =
            new NodeCall<>("Pull", PullRequest.parser(), Empty.parser(), Empty.parser());

    public static final NodeCall<HandOverRequest, Empty, Empty> HAND_OVER_VOLUMES =
            new NodeCall<>("HandOverVolumes", HandOverRequest.parser(), Empty.parser(), Empty.parser());

    public static final NodeCall<ContainerOrder, Empty, Empty> ORDER_CONTAINERS =
            new NodeCall<>("OrderContainers", ContainerOrder.parser(), Empty.parser(), Empty.parser());

    public static final NodeCall<DelayClientsRequest, Empty, Empty> DELAY_CLIENTS =
            new NodeCall<>("DelayClients", DelayClientsRequest.parser(), Empty.parser(), Empty.parser());
}
