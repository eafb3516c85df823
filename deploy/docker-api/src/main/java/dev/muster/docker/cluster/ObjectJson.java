package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Cluster;
import dev.muster.api.Config;
import dev.muster.api.Endpoint;
import dev.muster.api.EndpointSpec;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Meta;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeProblem;
import dev.muster.api.RootCa;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.UpdateStatus;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.docker.form.ClusterForms;
import dev.muster.docker.form.NetworkForms;
import dev.muster.docker.form.ServiceForms;
import dev.muster.docker.form.SharedForms;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerVersion;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import java.util.Base64;
import java.util.Optional;

/** The Docker forms of stored objects. */
public final class ObjectJson {
    private ObjectJson() {}

    /** @param counts present when the caller asked for them */
    static Json service(Service service, Optional<ServiceCounts> counts) {
        Json json =
                identity(service.getId(), service.getMeta()).put("Spec", ServiceForms.SERVICE.write(service.getSpec()));
        if (service.getSpecRepeatedAfter() != 0 && service.getSpecRepeatedAfter() == service.getSpecChangedAfter()) {
            // Clients compare the two specs to see whether their update has changed anything.
            json.put("PreviousSpec", ServiceForms.SERVICE.write(service.getSpec()));
        } else if (service.hasPreviousSpec()) {
            json.put("PreviousSpec", ServiceForms.SERVICE.write(service.getPreviousSpec()));
        }
        json.put("Endpoint", endpoint(service.getEndpoint()));
        if (service.hasUpdateStatus()) {
            json.put("UpdateStatus", updateStatus(service.getUpdateStatus()));
        }
        counts.ifPresent(c -> json.put(
                "ServiceStatus",
                Json.object()
                        .put("RunningTasks", c.getRunning())
                        .put("DesiredTasks", c.getDesired())
                        .put("CompletedTasks", c.getCompleted())));
        if (service.hasJobStatus()) {
            Json job = Json.object()
                    .put(
                            "JobIteration",
                            Json.object().some("Index", service.getJobStatus().getIteration()));
            if (service.getJobStatus().hasLastExecution()) {
                job.time("LastExecution", service.getJobStatus().getLastExecution());
            }
            json.put("JobStatus", job);
        }
        return json;
    }

    private static Json endpoint(Endpoint endpoint) {
        return Json.object()
                .put(
                        "Spec",
                        isEmpty(endpoint.getSpec())
                                ? DockerJson.object()
                                : ServiceForms.ENDPOINT.write(endpoint.getSpec()))
                .some("Ports", ServiceForms.PORT.writeAll(endpoint.getPortsList()))
                .some(
                        "VirtualIPs",
                        endpoint.getVirtualIpsList(),
                        v -> Json.object()
                                .some("NetworkID", v.getNetworkId())
                                .some("Addr", v.getAddress())
                                .some("Addr6", v.getAddress6()));
    }

    /** A service without a virtual address and without ports has no endpoint in swarm. */
    private static boolean isEmpty(EndpointSpec spec) {
        return spec.getMode() == EndpointSpec.Mode.DNSRR && spec.getPortsCount() == 0;
    }

    private static Json updateStatus(UpdateStatus status) {
        Json json = Json.object().put("State", Json.word(status.getState(), "").replace('-', '_'));
        if (status.hasStartedAt()) {
            json.time("StartedAt", status.getStartedAt());
        }
        if (status.hasCompletedAt()) {
            json.time("CompletedAt", status.getCompletedAt());
        }
        return json.some("Message", status.getMessage());
    }

    /** A network as it appears in tasks; {@link #network} is the form for the network routes. */
    static Json swarmNetwork(Network network) {
        return identity(network.getId(), network.getMeta())
                .put("Spec", NetworkForms.NETWORK.write(network.getSpec()))
                .put(
                        "DriverState",
                        Json.object()
                                .put("Name", NetworkDriver.word(network.getSpec()))
                                .put(
                                        "Options",
                                        Json.object()
                                                .put(NetworkFeatures.VNI, Integer.toUnsignedString(network.getVni()))))
                .put("IPAMOptions", NetworkForms.IPAM.write(ipam(network)));
    }

    /** Docker lists the subnets of both IP versions together. */
    private static Ipam ipam(Network network) {
        return network.getSubnet6().isEmpty()
                ? network.getIpam()
                : network.getIpam().toBuilder()
                        .addConfigs(IpamConfig.newBuilder()
                                .setSubnet(network.getSubnet6())
                                .setGateway(DualStack.gateway(network)))
                        .build();
    }

    static Json network(Network network) {
        var spec = network.getSpec();
        Json ipamOptions = Json.object();
        spec.getIpam().getDriver().getOptionsMap().forEach(ipamOptions::put);
        Json ipam = Json.object()
                .put("Driver", "default")
                .put("Options", ipamOptions.node().isEmpty() ? JsonNodeFactory.instance.nullNode() : ipamOptions.node())
                .put(
                        "Config",
                        NetworkForms.CREATED_CONFIG.writeAll(ipam(network).getConfigsList()));
        Json options = Json.object();
        if (NetworkDriver.OVERLAY.drives(spec)) {
            options.put(NetworkFeatures.VNI, Integer.toUnsignedString(network.getVni()));
        }
        spec.getDriver().getOptionsMap().forEach(options::put);
        return Json.object()
                .put("Name", spec.getAnnotations().getName())
                .put("Id", network.getId())
                .time("Created", network.getMeta().getCreatedAt())
                .put("Scope", NetworkDriver.scope(spec))
                .put("Driver", NetworkDriver.word(spec))
                .put("EnableIPv4", true)
                .put("EnableIPv6", spec.getIpv6())
                .put("IPAM", ipam)
                .put("Internal", spec.getInternal())
                .put("Attachable", spec.getAttachable())
                .put("Ingress", spec.getIngress())
                .put("ConfigFrom", Json.object().put("Network", spec.getConfigFrom()))
                .put("ConfigOnly", spec.getConfigOnly())
                .put("Containers", Json.object())
                .put("Options", options)
                .map("Labels", spec.getAnnotations().getLabelsMap());
    }

    static Json node(Node node) {
        Json json = identity(node.getId(), node.getMeta())
                .put("Spec", ClusterForms.NODE.write(node.getSpec()))
                .put("Description", description(node.getDescription()))
                .put(
                        "Status",
                        Json.object()
                                .put("State", Json.word(node.getStatus().getState(), "NODE_"))
                                .some("Message", node.getStatus().getMessage())
                                .some("Addr", node.getStatus().getAddress()));
        if (node.hasManagerStatus()) {
            json.put(
                    "ManagerStatus",
                    Json.object()
                            .some("Leader", node.getManagerStatus().getLeader())
                            .put(
                                    "Reachability",
                                    Json.word(node.getManagerStatus().getReachability(), "REACHABILITY_"))
                            .some("Addr", node.getManagerStatus().getAddress()));
        }
        return json;
    }

    private static Json description(NodeDescription description) {
        return Json.object()
                .some("Hostname", description.getHostname())
                .some("OpenedFirewalls", description.getNetwork().getOpenedFirewallsList())
                .some("Encryption", description.getNetwork().getEncryption())
                .some("SilentHosts", description.getNetwork().getSilentHostsList())
                .some("HAProxyVersion", description.getProxy().getVersion())
                .some(
                        "Problems",
                        description.getProblemsList().stream()
                                .map(NodeProblem::getMessage)
                                .toList())
                .some(
                        "Devices",
                        description.getDevicesList(),
                        device -> Json.object()
                                .some("Names", device.getNamesList())
                                .some("Group", device.getGroup()))
                .put("Platform", SharedForms.PLATFORM.write(description.getPlatform()))
                .put("Resources", SharedForms.RESOURCES.write(description.getResources()))
                .put(
                        "Engine",
                        Json.object()
                                .some("EngineVersion", DockerVersion.of(description.getEngineVersion()))
                                .some("Labels", description.getEngineLabelsMap())
                                .some(
                                        "Plugins",
                                        description.getPluginsList(),
                                        p -> Json.object()
                                                .put("Type", p.getType())
                                                .put("Name", p.getName())))
                .put(
                        "TLSInfo",
                        Json.object()
                                .some("TrustRoot", description.getTrustRootPem())
                                .some("CertIssuerSubject", description.getCertificateIssuerSubject())
                                .some("CertIssuerPublicKey", description.getCertificateIssuerPublicKey()));
    }

    static Json secret(Secret secret) {
        return identity(secret.getId(), secret.getMeta()).put("Spec", ClusterForms.SECRET.write(secret.getSpec()));
    }

    static Json config(Config config) {
        return identity(config.getId(), config.getMeta()).put("Spec", ClusterForms.CONFIG.write(config.getSpec()));
    }

    static Json swarm(GetClusterResponse response) {
        return clusterFields(response.getCluster())
                .put(
                        "JoinTokens",
                        Json.object()
                                .put("Worker", response.getWorkerToken())
                                .put("Manager", response.getManagerToken()));
    }

    /** The cluster as {@code info} shows it: without join tokens. */
    public static ObjectNode cluster(Cluster cluster) {
        return clusterFields(cluster).node();
    }

    private static Json clusterFields(Cluster cluster) {
        return identity(cluster.getId(), cluster.getMeta())
                .put("Spec", ClusterForms.CLUSTER.write(cluster.getSpec()))
                .put("TLSInfo", tlsInfo(cluster.getRootCa()))
                .put("RootRotationInProgress", cluster.getRootCa().hasRotation())
                .put("DefaultAddrPool", Json.texts(cluster.getDefaultAddressPoolsList()))
                .put("SubnetSize", cluster.getSubnetSize())
                .put("DataPathPort", cluster.getDataPathPort());
    }

    /** The same values that a node reports when its certificate is up to date: clients compare the two. */
    private static Json tlsInfo(RootCa root) {
        Json json = Json.object().some("TrustRoot", root.getCertificatePem().toStringUtf8());
        var target = root.hasRotation() ? root.getRotation().getCertificatePem() : root.getCertificatePem();
        if (target.isEmpty()) {
            return json;
        }
        var issuer = Pem.readCertificates(target.toByteArray()).getFirst();
        var subject = issuer.getSubjectX500Principal().getEncoded();
        return json.put("CertIssuerSubject", Base64.getEncoder().encodeToString(subject))
                .put("CertIssuerPublicKey", NodeKeys.text(issuer.getPublicKey()));
    }

    static Json identity(String id, Meta meta) {
        return Json.object()
                .put("ID", id)
                .put("Version", Json.object().some("Index", meta.getVersion()))
                .time("CreatedAt", meta.getCreatedAt())
                .time("UpdatedAt", meta.getUpdatedAt());
    }
}
