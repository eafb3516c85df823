package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GetNodeResponse;
import dev.muster.api.InitRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListNodesResponse;
import dev.muster.api.NodeRole;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.SetAddressRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.StorageCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwarmAndNodeTest {

    private static final String NODE = """
        node {
          id: "n1" meta { version: 7 } spec { role: ROLE_MANAGER annotations { labels { key: "old" value: "1" } } }
          description { hostname: "alpha" } manager_status { address: "10.0.0.1:2377" leader: true }
        }
        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private void aCluster() {
        daemon.on(
                ControlCalls.getCluster(),
                "cluster { meta { version: 3 } } worker_token: \"WT\" manager_token: \"MT\"");
        daemon.on(NodeCalls.nodeInfo(), "node_id: \"n1\"");
        daemon.on(ControlCalls.getNode(), NODE);
    }

    @Test
    void initStartsAClusterAndSaysHowToJoinIt() {
        aCluster();
        daemon.on(NodeCalls.init(), "node_id: \"n1\"");
        Run run = daemon.run(
                "swarm init --advertise-addr 10.0.0.1 --task-history-limit 2 --availability drain --default-addr-pool"
                        + " 10.9.0.0/16");
        assertThat(run).isEqualTo(new Run(0, """
            Swarm initialized: current node (n1) is now a manager.

            To add a worker to this swarm, run the following command:

                muster swarm join --token WT 10.0.0.1:2377

            To add a manager to this swarm, run 'muster swarm join-token manager' and follow the instructions.

            To install Muster on other hosts and add them over ssh, run 'muster node add USER@HOST'.

            """, ""));
        assertThat(daemon.sent(NodeCalls.init())).isEqualTo(message("""
            listen_address: "0.0.0.0:2377" advertise_address: "10.0.0.1" availability: AVAILABILITY_DRAIN
            spec { task_history_limit: 2 } default_address_pools: "10.9.0.0/16" subnet_size: 24
            """, InitRequest.class));
        assertThat(daemon.request(NodeCalls.init()).path()).isEqualTo("/muster.v1.NodeControl/Init");
    }

    @Test
    void initRefusesWhatItDoesNotUnderstand() {
        assertThat(daemon.run("swarm init --availability x").err())
                .isEqualTo("invalid availability \"x\", only active, pause and drain are supported\n");
        assertThat(daemon.run("swarm init --default-addr-pool 10.0.0.0/40").err())
                .startsWith("invalid argument \"10.0.0.0/40\" for \"--default-addr-pool\" flag: invalid CIDR address");
        assertThat(daemon.run("swarm init --data-path-port 80").err()).contains("1024 to 49151");
        assertThat(daemon.requests()).isEmpty();
    }

    @Test
    void joinSaysAsWhat() {
        daemon.on(NodeCalls.join(), "role: ROLE_WORKER");
        assertThat(daemon.run("swarm join --token T 10.0.0.1:2377"))
                .isEqualTo(new Run(0, "This node joined a swarm as a worker.\n", ""));
        assertThat(daemon.sent(NodeCalls.join()))
                .isEqualTo(message(
                        "listen_address: \"0.0.0.0:2377\" remote_addresses: \"10.0.0.1:2377\" token: \"T\"",
                        JoinRequest.class));
    }

    @Test
    void joinTokenFailsForARoleThatGetsNone() {
        daemon.on(ControlCalls.getCluster(), "");
        assertThat(daemon.run("swarm join-token worker"))
                .isEqualTo(new Run(1, "", "reading a join token needs the role admin\n"));
    }

    @Test
    void joinTokenShowsAndRotates() {
        aCluster();
        daemon.on(ControlCalls.updateCluster(), "");
        assertThat(daemon.run("swarm join-token -q manager").out()).isEqualTo("MT\n");
        assertThat(daemon.run("swarm join-token worker").out()).isEqualTo("""
            To add a worker to this swarm, run the following command:

                muster swarm join --token WT 10.0.0.1:2377

            """);
        assertThat(daemon.run("swarm join-token --rotate worker").out())
                .startsWith("Successfully rotated worker join token.\n\nTo add a worker");
        assertThat(daemon.sent(ControlCalls.updateCluster()))
                .isEqualTo(message("version: 3 rotate_worker_token: true", UpdateClusterRequest.class));
        assertThat(daemon.run("swarm join-token boss")).isEqualTo(new Run(1, "", "unknown role boss\n"));
    }

    @Test
    void leave() {
        daemon.on(NodeCalls.leave(), "");
        assertThat(daemon.run("swarm leave -f").out()).isEqualTo("Node left the swarm.\n");
        assertThat(daemon.sent(NodeCalls.leave()).getForce()).isTrue();
    }

    @Test
    void nodeListMarksTheNodeThatAnswers() {
        aCluster();
        daemon.on(ControlCalls.listNodes(), """
            nodes { id: "n2aaaaaaaaaaaaaaaaaaaaaaa" spec { availability: AVAILABILITY_DRAIN } description { hostname: "b10" engine_version: "0.1" } status { state: NODE_DOWN } }
            nodes { id: "n1" description { hostname: "b9" engine_version: "0.1" } status { state: NODE_READY } manager_status { leader: true } }
            nodes { id: "n3" description { hostname: "a" } status { state: NODE_READY } manager_status { reachability: REACHABILITY_REACHABLE } }
            """);
        assertThat(daemon.run("node ls -f role=manager").out()).isEqualTo("""
            ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
            n3                            a          Ready     Active         Reachable\s\s\s\s\s\s\s\s
            n1 *                          b9         Ready     Active         Leader           0.1
            n2aaaaaaaaaaaaaaaaaaaaaaa     b10        Down      Drain                           0.1
            """);
        assertThat(daemon.sent(ControlCalls.listNodes()))
                .isEqualTo(message("filters { key: \"role\" values: \"manager\" }", ListNodesRequest.class));
        assertThat(daemon.run("node list -q").out()).isEqualTo("n3\nn1\nn2aaaaaaaaaaaaaaaaaaaaaaa\n");
        assertThat(daemon.run("node ls --format {{.Hostname}}:{{.Self}}").out())
                .isEqualTo("a:false\nb9:true\nb10:false\n");
    }

    @Test
    void nodeListShowsArchitecturesIfTheyDiffer() {
        SampleCluster.answer(daemon);
        var nodes = ListNodesResponse.newBuilder();
        nodes.addNodesBuilder()
                .getDescriptionBuilder()
                .setHostname("a")
                .getPlatformBuilder()
                .setArchitecture("x86_64");
        nodes.addNodesBuilder().getDescriptionBuilder().setHostname("joining");
        daemon.on(ControlCalls.listNodes(), nodes.build());
        assertThat(daemon.run("node ls").out()).doesNotContain("ARCHITECTURE");
        assertThat(daemon.run("node ls --format {{.Architecture}}").out()).isEqualTo("amd64\n\n");

        nodes.getNodesBuilder(1).getDescriptionBuilder().getPlatformBuilder().setArchitecture("aarch64");
        daemon.on(ControlCalls.listNodes(), nodes.build());
        assertThat(daemon.run("node ls").out().lines().map(line -> line.replaceFirst(".* ", "")))
                .containsExactly("ARCHITECTURE", "amd64", "arm64");
    }

    @Test
    void nodeListTellsWhoHasTheRootOfTheCluster() {
        SampleCluster.answer(daemon);
        var nodes = ListNodesResponse.newBuilder().addNodes(SampleCluster.node());
        nodes.addNodesBuilder().getDescriptionBuilder().setHostname("new");
        var behind = nodes.addNodesBuilder().mergeFrom(SampleCluster.node().build());
        behind.getDescriptionBuilder().setHostname("old").setCertificateIssuerPublicKey("another");
        daemon.on(ControlCalls.listNodes(), nodes.build());
        assertThat(daemon.run("node ls --format {{.Hostname}}:{{.TLSStatus}}").out())
                .isEqualTo("alpha:Ready\nnew:Unknown\nold:Needs Rotation\n");
        assertThat(daemon.run("node ls --format json").out()).contains("\"TLSStatus\":\"Needs Rotation\"");
        assertThat(daemon.run("node inspect --pretty self").out())
                .contains(" Issuer Public Key:\t" + SampleCluster.ROOT_KEY + "\n");
    }

    @Test
    void nodeUpdateChangesLabelsAndAvailability() {
        aCluster();
        daemon.on(ControlCalls.updateNode(), "");
        Run run =
                daemon.run("node update --label-add environment=production --label-rm old --availability pause alpha");
        assertThat(run).isEqualTo(new Run(0, "alpha\n", ""));
        assertThat(daemon.sent(ControlCalls.updateNode())).isEqualTo(message("""
            id: "n1" version: 7
            spec { role: ROLE_MANAGER availability: AVAILABILITY_PAUSE annotations { labels { key: "environment" value: "production" } } }
            """, UpdateNodeRequest.class));
        assertThat(daemon.run("node update --label-rm bogus alpha").err())
                .isEqualTo("key bogus doesn't exist in node's labels\n");
        assertThat(daemon.run("node update --role boss alpha").err())
                .isEqualTo("invalid role \"boss\", only worker and manager are supported\n");
        assertThat(daemon.run("node update --role manager alpha").status()).isZero();
    }

    @Test
    void rolesAreChangedByPromotionDemotionAndUpdate() {
        aCluster();
        daemon.on(ControlCalls.updateNode(), "");
        assertThat(daemon.run("node promote alpha").out()).isEqualTo("Node n1 is already a manager.\n");
        assertThat(daemon.run("node demote alpha")).isEqualTo(new Run(0, "Manager alpha demoted in the swarm.\n", ""));
        assertThat(daemon.sent(ControlCalls.updateNode()).getSpec().getRole()).isEqualTo(NodeRole.ROLE_WORKER);
        assertThat(daemon.run("node update --role worker alpha").out()).isEqualTo("alpha\n");

        daemon.on(ControlCalls.getNode(), NODE.replace("ROLE_MANAGER", "ROLE_WORKER"));
        assertThat(daemon.run("node demote alpha").out()).isEqualTo("Node n1 is already a worker.\n");
        assertThat(daemon.run("node promote alpha"))
                .isEqualTo(new Run(0, "Node alpha promoted to a manager in the swarm.\n", ""));
    }

    @Test
    void setAddressSaysWhereTheNodeIsAndPrintsWarnings() {
        daemon.on(NodeCalls.setAddress(), "address: 'a' data_path_address: 'b' warnings: 'w'");
        assertThat(daemon.run("node set-address wg0 --manager m"))
                .isEqualTo(new Run(0, "This node is ready at a. Its containers' traffic uses b.\n", "WARNING: w\n"));
        assertThat(daemon.sent(NodeCalls.setAddress()))
                .isEqualTo(message("address: 'wg0' managers: 'm'", SetAddressRequest.class));
        assertThat(daemon.run("node set-address").err()).contains("specify this node's new IP address");
    }

    @Test
    void aChangeThatSomebodyElseOvertookIsMadeOfWhatIsThereNow() {
        aCluster();
        var stored = new AtomicInteger(7);
        daemon.answer(
                ControlCalls.getNode(),
                _ -> message(NODE.replace("version: 7", "version: " + stored.getAndSet(9)), GetNodeResponse.class));
        daemon.raw(ControlCalls.updateNode(), request -> {
            long version = request.read(UpdateNodeRequest.parser()).getVersion();
            return version == 9
                    ? FakeDaemon.ok("application/proto", new byte[0])
                    : FakeDaemon.refusal(500, "unknown", "update out of sequence");
        });

        assertThat(daemon.run("node update --label-add a=b alpha")).isEqualTo(new Run(0, "alpha\n", ""));

        daemon.refuse(ControlCalls.updateNode(), 500, "unknown", "update out of sequence");
        assertThat(daemon.run("node update --label-add a=b alpha").err()).contains("update out of sequence");
    }

    @Test
    void nodeRemoveGoesOnAfterAnError() {
        daemon.on(ControlCalls.getNode(), NODE).on(StorageCalls.listStorage(), "");
        daemon.raw(
                ControlCalls.removeNode(),
                request -> request.read(RemoveNodeRequest.parser()).getId().equals("bad")
                        ? FakeDaemon.refusal(404, "not_found", "node bad not found")
                        : FakeDaemon.ok("application/proto", new byte[0]));
        assertThat(daemon.run("node rm --force a bad b"))
                .isEqualTo(new Run(1, "a\nb\n", "Error response from daemon: node bad not found\n"));
    }

    @Test
    void nodeRemoveSaysWhatBecomesOfTheData() {
        daemon.on(ControlCalls.getNode(), NODE)
                .on(StorageCalls.listStorage(), "leaving { removal: 'db starts empty' }")
                .on(ControlCalls.removeNode(), "");
        assertThat(daemon.run("node rm a").err()).contains("db starts empty").hasLineCount(1);
    }

    @Test
    void nodeRemoveStopsIfItCannotTellWhatBecomesOfTheData() {
        daemon.on(ControlCalls.getNode(), NODE).on(ControlCalls.removeNode(), "");
        daemon.refuse(StorageCalls.listStorage(), 503, "unavailable", "no leader");
        assertThat(daemon.run("node rm a").status()).isOne();
        assertThat(daemon.requests()).noneMatch(request -> request.path().endsWith("RemoveNode"));
    }

    @Test
    void nodeInspectPrintsTheDaemonsJson() {
        aCluster();
        daemon.json("/nodes/n1", "{\"ID\":\"n1\",\"Unknown\":[1.50]}");
        assertThat(daemon.run("node inspect self").out()).isEqualTo("""
            [
                {
                    "ID": "n1",
                    "Unknown": [
                        1.50
                    ]
                }
            ]
            """);
        assertThat(daemon.run("node inspect -f {{.ID}} alpha").out()).isEqualTo("n1\n");
        assertThat(daemon.run("node inspect --pretty self").out())
                .startsWith("ID:\tn1\n")
                .contains("Hostname:\talpha\n")
                .contains(" Leader:\tYes\n");
        assertThat(daemon.run("node inspect --format {{ self"))
                .isEqualTo(new Run(64, "", "template parsing error: template: unclosed action {{\n"));
    }

    @Test
    void theJoinTokenCanStayOffTheCommandLine(@TempDir Path directory) throws IOException {
        daemon.on(NodeCalls.join(), "");
        Path file = Files.writeString(directory.resolve("token"), "SWMTKN-1-a-b\n");

        assertThat(daemon.run("swarm join --token-file " + file + " m:2377").status())
                .isZero();
        assertThat(daemon.requests().getLast().read(JoinRequest.parser()).getToken())
                .isEqualTo("SWMTKN-1-a-b");
        assertThat(daemon.run("swarm join --token - m:2377", "SWMTKN-1-c-d\n").status())
                .isZero();
        assertThat(daemon.requests().getLast().read(JoinRequest.parser()).getToken())
                .isEqualTo("SWMTKN-1-c-d");

        assertThat(daemon.run("swarm join --token-file " + directory + "/no m:2377")
                        .err())
                .contains("no such file");
        assertThat(daemon.run("swarm join --token-file - m:2377", "").err())
                .contains("there is no join token in standard input");
        assertThat(daemon.run("swarm join --token a --token-file b m:2377").err())
                .contains("cannot be combined");
    }

    @Test
    void managersThatDoNotAnswerAreNamedWithWhatRemovesThem() {
        daemon.on(NodeCalls.nodeInfo(), "node_id: \"n1\"");
        daemon.on(ControlCalls.listNodes(), """
            nodes { id: "n1" description { hostname: "a" } manager_status { leader: true reachability: REACHABILITY_REACHABLE } }
            nodes { id: "n2" description { hostname: "b" } manager_status { reachability: REACHABILITY_UNREACHABLE } }
            """);
        assertThat(daemon.run("node ls").err())
                .startsWith("WARNING: manager b (n2) does not respond, but still counts toward the majority.")
                .endsWith("    muster node demote n2 && muster node rm n2\n");
        assertThat(daemon.run("node ls -q").err()).isEmpty();

        daemon.on(NodeCalls.join(), "role: ROLE_MANAGER");
        assertThat(daemon.run("swarm join --token T m:2377").err()).contains("muster node rm n2");

        daemon.raw(ControlCalls.listNodes(), _ -> new byte[0]);
        var joined = daemon.run("swarm join --token T m:2377");
        assertThat(joined.err()).as("what cannot be told is no failure").isEmpty();
        assertThat(joined.status()).isZero();
    }

    @Test
    void theListOfNodesHasAColumnForProblemsWhileThereAreAny() {
        daemon.on(NodeCalls.nodeInfo(), "node_id: \"n1\"");
        String nodes = """
            nodes { id: "n1" status { state: NODE_READY } description { hostname: "a" } }
            nodes { id: "n2" status { state: STATE } description {
              hostname: "b" problems { message: "network back: no tunnel" } problems { message: "another" } } }
            """;
        daemon.on(ControlCalls.listNodes(), nodes.replace("STATE", "NODE_READY"));
        assertThat(daemon.run("node ls").out())
                .contains("   PROBLEMS\n")
                .endsWith("   network back: no tunnel (and 1 more: see node inspect)\n");
        assertThat(daemon.run("node ls --format {{.Hostname}}:{{.Problems}}").out())
                .isEqualTo("a:\nb:network back: no tunnel (and 1 more: see node inspect)\n");

        daemon.on(ControlCalls.listNodes(), nodes.replace("STATE", "NODE_DOWN"));
        assertThat(daemon.run("node ls").out()).doesNotContain("PROBLEMS");
    }
}
