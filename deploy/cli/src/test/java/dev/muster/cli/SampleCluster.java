package dev.muster.cli;

import static dev.muster.cli.Messages.message;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateServiceResponse;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.GetNetworkResponse;
import dev.muster.api.GetNodeResponse;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.ListNodesResponse;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.StorageResponse;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.call.AddressCalls;
import dev.muster.api.call.ClusterVolumeCalls;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.call.HealthCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.RouteCalls;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.call.TrustCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** A daemon's answers for a cluster of one node, with one richly filled object of each kind. */
final class SampleCluster {
    private static final String SELF = "node_id: 'n1' state: LOCAL_ACTIVE control_available: true cdi_dirs: '/c'";

    /** A well-formed certificate. */
    static final String ROOT = resource("/root.pem");

    /** The certificate's public key, as nodes report it. */
    static final String ROOT_KEY =
            "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAENgtCqgLE776RX9ipDF7T/XUDYd6rauPQo45imC631GYSPvKwrUMo"
                    + "/iLK8AHsNhVRcySUk3odRpc9+mq9bs8i5Q==";

    private static final Service WEB = message("""
        id: "sidaaaaaaaaaaaaaaaaaaaaaa" meta { version: 9 } rebalance { ended_at {} }
        spec {
          annotations { name: "web" labels { key: "a" value: "1" } labels { key: "com.docker.stack.namespace" value: "s" } }
          task {
            container {
              image: "nginx:1@sha256:0" args: "a" env: "A=1" labels { key: "c" value: "1" } capability_add: "CAP_KILL"
              mounts { type: VOLUME source: "v" target: "/v" } hosts: "1.2.3.4 h" groups: "g" ulimits { name: "nofile" }
              secrets { secret_name: "s" secret_id: "i" file { name: "s" } } sysctls { key: "k" value: "1" }
              configs { config_name: "c" config_id: "j" file { name: "c" } }
              dns { nameservers: "9.9.9.9" search: "s" options: "o" }
              devices { source: "/dev/kvm" target: "/dev/kvm" permissions: "rwm" }
            }
            placement { constraints: "node.role==worker" spread: "z" platforms { os: "linux" } }
            resources { reservations { generic { kind: "gpu" discrete: 1 } } }
            networks { target: "front-id" }
          }
          replicated { replicas: 1 } update { parallelism: 1 monitor { nanos: 1 } }
          dependencies { service: "cache" }
          endpoint { ports { target_port: 80 published_port: 80 } }
        }
        """, Service.class);

    private static final String TASK = """
        id: "tidaaaaaaaaaaaaaaaaaaaaaa" service_id: "sidaaaaaaaaaaaaaaaaaaaaaa" service_name: "web" slot: 1 node_id: "n1"
        revision: 1 desired_state: TASK_RUNNING status { state: TASK_RUNNING err: "an error of more than thirty letters" }
        """;

    private SampleCluster() {}

    private static String resource(String name) {
        try (InputStream text = SampleCluster.class.getResourceAsStream(name)) {
            return new String(text.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A node that has the root's certificate. */
    static Node.Builder node() {
        Node.Builder node = message("""
            id: "n1" meta { version: 7 } spec { role: ROLE_MANAGER annotations { labels { key: "old" value: "1" } } }
            description { hostname: "alpha" } status { state: NODE_READY } manager_status { address: "10.0.0.1:2377" leader: true }
            """, Node.class).toBuilder();
        node.getDescriptionBuilder().setTrustRootPem(ROOT).setCertificateIssuerPublicKey(ROOT_KEY);
        return node;
    }

    static void answer(FakeDaemon daemon) {
        cluster(daemon);
        services(daemon);
        others(daemon);
        SampleContainers.answer(daemon);
        ofTheNode(daemon);
    }

    private static void ofTheNode(FakeDaemon daemon) {
        String volume = "{\"Name\":\"v\",\"Driver\":\"local\",\"Labels\":{\"a\":\"1\"}}";
        String image = "{\"Id\":\"sha256:aaaaaaaaaaaaaaa\",\"RepoTags\":[\"nginx:1\"],\"Size\":1200,\"Created\":1,"
                + "\"RepoDigests\":[\"nginx@sha256:aaaaaaaaaaaaaaa\"]}";
        daemon.json("/volumes", "{\"Volumes\":[" + volume + "]}")
                .json("/volumes/create", volume)
                .json("/volumes/v", volume)
                .json("/volumes/prune", "{\"VolumesDeleted\":[\"v\"],\"SpaceReclaimed\":1200}")
                .json("/images/json", "[" + image + "]")
                .json("/images/nginx/json", image)
                .json(
                        "/images/nginx/history",
                        "[{\"Id\":\"sha256:aaaaaaaaaaaaaaa\",\"Size\":1200,\"Created\":1,"
                                + "\"CreatedBy\":\"a command that is longer than what a table has room for\"}]")
                .json("/images/nginx/tag", "")
                .json("/images/nginx", "[{\"Untagged\":\"nginx:1\"}]")
                .json("/build/prune", "{}")
                .json("/commit", "{\"Id\":\"sha256:a\"}")
                .json("/images/prune", "{\"ImagesDeleted\":[{\"Deleted\":\"sha256:a\"}],\"SpaceReclaimed\":1200}")
                .json("/images/create", "{\"status\":\"Digest: sha256:a\"}")
                .json("/images/load", "{\"stream\":\"Loaded image: nginx:1\"}")
                .on(FollowCalls.list(), "")
                .on(ImageCalls.listSharedImages(), "")
                .on(ImageCalls.pruneSharedImages(), "")
                .json("/images/get", "a tar archive")
                .json("/images/docker.io/library/nginx/push", "{\"status\":\"Pushed\",\"id\":\"a\"}")
                .json("/system/df", "{\"LayersSize\":10,\"Images\":[" + image + "],\"Containers\":[],\"Volumes\":[]}")
                .json("/auth", "{\"Status\":\"Login Succeeded\"}")
                .json("/networks/prune", "{\"NetworksDeleted\":[\"front\"]}");
    }

    private static void cluster(FakeDaemon daemon) {
        GetClusterResponse.Builder cluster = message(
                "cluster { meta { version: 3 } spec { autolock: true } } worker_token: \"WT\" manager_token: \"MT\"",
                GetClusterResponse.class)
                .toBuilder();
        cluster.getClusterBuilder()
                .setFeatureLevel(13)
                .getRootCaBuilder()
                .setCertificatePem(ByteString.copyFromUtf8(ROOT));
        daemon
                .on(ControlCalls.getCluster(), cluster.build())
                .on(ControlCalls.updateCluster(), "")
                .on(ControlCalls.getUnlockKey(), "unlock_key: \"K\"")
                .on(NodeCalls.init(), "node_id: \"n1\"")
                .on(NodeCalls.join(), "")
                .on(NodeCalls.leave(), "")
                .on(NodeCalls.restore(), "node_id: \"n1\"")
                .on(NodeCalls.nodeInfo(), SELF)
                .on(NodeCalls.version(), "")
                .on(
                        ControlCalls.getNode(),
                        GetNodeResponse.newBuilder().setNode(node()).build())
                .on(
                        ControlCalls.listNodes(),
                        ListNodesResponse.newBuilder().addNodes(node()).build())
                .on(ControlCalls.nodeContents(), "items { name: \"c\" }")
                .on(ControlCalls.planPrune(), "items { name: \"c\" }")
                .on(ControlCalls.pruneNode(), "")
                .on(ControlCalls.updateNode(), "")
                .on(ControlCalls.removeNode(), "")
                .stream(NodeCalls.backup(), "{}")
                .json("/nodes/n1", "{\"ID\":\"n1\"}")
                .json("/info", "{\"ID\":\"n1\"}")
                .json("/version", "{\"Version\":\"9.9\"}");
    }

    private static void services(FakeDaemon daemon) {
        Service job = message("""
            id: "job" spec { replicated_job { total_completions: 1 } }
            job_status { iteration: 1 schedule { results { iteration: 1 result: COMPLETE } } }""", Service.class);
        daemon
                .on(
                        ControlCalls.createService(),
                        CreateServiceResponse.newBuilder().setService(WEB).build())
                .on(
                        ReleaseCalls.runJob(),
                        UpdateServiceResponse.newBuilder().setService(job).build())
                .on(ReleaseCalls.rebalanceService(), "")
                .on(ControlCalls.stopService(), "")
                .on(ControlCalls.startService(), "")
                .on(ReleaseCalls.promoteService(), "")
                .on(ControlCalls.updateService(), "")
                .answer(
                        ControlCalls.getService(),
                        request -> GetServiceResponse.newBuilder()
                                .setService(request.getId().equals("job") ? job : WEB)
                                .build())
                .answer(
                        ControlCalls.listServices(),
                        request -> request.toString().contains("=gone")
                                ? ListServicesResponse.getDefaultInstance()
                                : ListServicesResponse.newBuilder()
                                        .addServices(WEB)
                                        .build())
                .on(ControlCalls.listTasks(), "tasks { " + TASK + " }")
                .on(ControlCalls.applyStack(), """
                    actions { action: CREATE kind: KIND_SERVICE name: "s_web" id: "sidaaaaaaaaaaaaaaaaaaaaaa" }
                    """)
                .on(ReleaseCalls.stackHistory(), "deploys { number: 1 }")
                .on(ReleaseCalls.rollBackStack(), """
                    to: 1 plan { actions { action: UPDATE kind: KIND_SERVICE name: "s_web" id: "sidaaaaaaaaaaaaaaaaaaaaaa" } }
                    """)
                .on(HealthCalls.getHealth(), "problems { name: 's' }")
                .on(HealthCalls.dismissProblem(), "")
                .on(ControlCalls.removeStack(), "")
                .stream(ControlCalls.serviceLogs(), "{}", message("""
                    searched: true
                    messages { context { service_id: "sid" task_id: "tidaaaaaaaaaaaaaaaaaaaaaa" node_id: "n1" } line: "x\\n" attributes { key: "b" value: "2" } }
                    """, ServiceLogsResponse.class))
                .json("/services/web?insertDefaults=true", "{\"ID\":\"sid\"}");
    }

    private static void others(FakeDaemon daemon) {
        String secret = "id: \"i\" spec { annotations { name: \"s\" labels { key: \"old\" value: \"1\" } } }";
        String services = "services { key: \"sidaaaaaaaaaaaaaaaaaaaaaa\" value: \"web\" }";
        String network = "id: \"front-idaaaaaaaaaaaaaaaa\" spec { annotations { name: \"front\" } }";
        var started = message("operations { id: 'o' }", StorageResponse.class);
        Stream.of(
                        StorageCalls.backupVolume(),
                        StorageCalls.moveVolume(),
                        StorageCalls.moveNodeVolumes(),
                        StorageCalls.spreadVolumes(),
                        StorageCalls.promoteVolume(),
                        StorageCalls.adoptVolume(),
                        StorageCalls.restoreVolume())
                .forEach(call -> daemon.on(call, started));
        daemon.on(ClusterVolumeCalls.update(), "").on(ClusterVolumeCalls.detach(), "");
        daemon.on(ControlCalls.getNodeProgress(), "");
        daemon.on(StorageCalls.getBackupStatus(), "");
        daemon.on(ControlCalls.confirmRestore(), "");
        daemon.on(StorageCalls.listStorage(), "volumes { id: 'v' backups {} } operations { id: 'o' step: DONE }");
        daemon.on(ControlCalls.createUser(), "")
                .on(ControlCalls.setRegistryLogin(), "")
                .on(StorageCalls.setBackupTarget(), "")
                .on(NodeCalls.setAddress(), "")
                .on(NodeCalls.sendState(), "")
                .on(StorageCalls.getBackupTarget(), "")
                .on(StorageCalls.removeBackupTarget(), "")
                .on(ControlCalls.listRegistryLogins(), "logins { id: 'r.com' }")
                .on(ControlCalls.listUsers(), "users { name: \"ann\" }")
                .on(ControlCalls.serviceHistory(), "versions { revision: 2 }");
        daemon.on(TrustCalls.list(), "entries { rule { pattern: '*' } }");
        daemon.on(AddressCalls.list(), "addresses { spec { name: 'web' } works: true }");
        daemon.on(AddressCalls.create(), "spec { name: 'web' }");
        daemon.on(FollowCalls.follow(), "");
        daemon.on(StackKeyCalls.rotate(), "");
        daemon.on(StackKeyCalls.retire(), "");
        daemon.on(RouteCalls.listRoutes(), "routes { route { host: 'a.test' } }");
        daemon.on(ControlCalls.listClients(), "clients { name: \"ann\" }");
        daemon.on(ControlCalls.createSecret(), "")
                .on(ControlCalls.getSecret(), "secret { " + secret + " }")
                .on(ControlCalls.listSecrets(), "secrets { " + secret + " }")
                .on(ControlCalls.updateSecret(), services)
                .on(ControlCalls.updateConfig(), services)
                .on(ControlCalls.createConfig(), "")
                .on(ControlCalls.getConfig(), "config { " + secret + " }")
                .on(ControlCalls.listConfigs(), "configs { " + secret + " }")
                .on(ControlCalls.createNetwork(), "")
                .on(ControlCalls.listNetworks(), "networks { " + network + " }")
                .raw(ControlCalls.getNetwork(), request -> {
                    String name = request.read(GetNetworkRequest.parser()).getId();
                    var found = message("network { id: \"" + name + "-id\" }", GetNetworkResponse.class);
                    return name.equals("gone")
                            ? FakeDaemon.refusal(404, "not_found", "network gone not found")
                            : FakeDaemon.ok(found);
                })
                .json("/secrets/s", "{\"ID\":\"i\"}")
                .json("/configs/c", "{\"ID\":\"j\"}")
                .json("/networks/front", "{\"Id\":\"f\"}")
                .json("/networks/front?verbose=true", "{\"Id\":\"f\",\"Services\":{}}");
    }
}
