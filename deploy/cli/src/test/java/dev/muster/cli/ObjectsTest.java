package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets, configs, networks, info, version, help. */
class ObjectsTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void secretCreateTakesStandardInputOrAFile() throws IOException {
        daemon.on(ControlCalls.createSecret(), "secret { id: \"sid\" }");
        assertThat(daemon.run(
                        "secret create -l a=b --template-driver golang db_password -".replace("db_password", "dbp"),
                        "hush\n"))
                .isEqualTo(new Run(0, "sid\n", ""));
        assertThat(daemon.sent(ControlCalls.createSecret()))
                .isEqualTo(message(
                        "spec { annotations { name: \"dbp\" labels { key: \"a\" value: \"b\" } } data: \"hush\\n"
                                + "\" templating { name: \"golang\" } }",
                        CreateSecretRequest.class));
        Files.writeString(daemon.directory().resolve("file"), "x");
        assertThat(daemon.run("secret create s file").status()).isZero();
        Files.delete(daemon.directory().resolve("file"));
        assertThat(daemon.run("secret create -d vault s").status()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        secret create s        => secret file is required
        secret create -d v s - => when using secret driver secret data must be empty
        secret create s -      => error reading from STDIN: data is empty
        secret create s gone   => error reading from gone: open gone: no such file or directory
        config create s -      => error reading from STDIN: data is empty
        """)
    void createSaysWhatIsMissing(String line, String message) {
        assertThat(daemon.run(line)).isEqualTo(new Run(1, "", message + "\n"));
    }

    @Test
    void secretList() {
        daemon.on(ControlCalls.listSecrets(), """
            secrets { id: "s1" payload_version: 2 spec { annotations { name: "b" labels { key: "x" value: "1" } } } meta { created_at { seconds: 1772359200 } updated_at { seconds: 1772366395 } } }
            secrets { id: "s0" spec { annotations { name: "a" } driver { name: "vault" } } }
            users { key: "s1" value { services: ["w", "x", "y", "z"] former: "old" } }
            """);
        assertThat(daemon.run("secret ls").out()).isEqualTo("""
            ID        NAME      DRIVER    CREATED       UPDATED         VERSION   USED BY
            s0        a         vault                                   1        \s
            s1        b                   2 hours ago   5 seconds ago   2         w, x, y and 2 more
            """);
        assertThat(daemon.sent(ControlCalls.listSecrets())).isEqualTo(ListSecretsRequest.getDefaultInstance());
        assertThat(daemon.run("secret ls --format {{.Name}}:{{.Labels}}:{{.Label_\"x\"}}")
                        .out())
                .isEqualTo("a::\nb:x=1:1\n");
    }

    @Test
    void listsHaveEarlierVersionsIfAskedFor() {
        daemon.on(ControlCalls.listConfigs(), "");
        daemon.run("config ls -a");
        assertThat(daemon.sent(ControlCalls.listConfigs()))
                .isEqualTo(ListConfigsRequest.newBuilder().setEarlier(true).build());
    }

    @Test
    void configCreateAndInspect() {
        daemon.on(ControlCalls.createConfig(), "config { id: \"cid\" }");
        assertThat(daemon.run("config create c -", "data").out()).isEqualTo("cid\n");
        assertThat(daemon.sent(ControlCalls.createConfig()))
                .isEqualTo(message("spec { annotations { name: \"c\" } data: \"data\" }", CreateConfigRequest.class));
        daemon.on(
                ControlCalls.getConfig(), "config { id: \"cid\" spec { annotations { name: \"c\" } data: \"data\" } }");
        assertThat(daemon.run("config inspect --pretty c").out())
                .startsWith("ID:\tcid\nName:\tc\n")
                .endsWith("Data:\ndata\n");
        daemon.json("/configs/c", "{\"ID\":\"cid\"}");
        assertThat(daemon.run("config inspect c gone"))
                .isEqualTo(new Run(
                        1,
                        "[\n    {\n        \"ID\": \"cid\"\n    }\n]\n",
                        "Error response from daemon: the test says nothing of /configs/gone\n"));
        assertThat(daemon.run("config inspect gone").out()).isEqualTo("[]\n");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        --driver overlay --attachable --subnet=10.0.9.0/24 n => driver { name: "overlay" } attachable: true ipam { configs { subnet: "10.0.9.0/24" } }
        -d overlay --internal --label a=b -o k=v n => annotations { labels { key: "a" value: "b" } } driver { name: "overlay" options { key: "k" value: "v" } } internal: true
        --subnet 10.1.0.0/16 --subnet 10.2.0.0/16 --gateway 10.2.0.1 --ip-range 10.1.5.0/24 --aux-address h=10.1.0.9 n => driver {} ipam { configs { subnet: "10.1.0.0/16" range: "10.1.5.0/24" auxiliary { key: "h" value: "10.1.0.9" } } configs { subnet: "10.2.0.0/16" gateway: "10.2.0.1" } }
        --ingress --scope swarm --ipv6 --ipam-driver x --ipam-opt a=b n => driver {} ingress: true scope: "swarm" ipv6: true ipam { driver { name: "x" options { key: "a" value: "b" } } }
        """)
    void networkCreate(String flags, String spec) {
        daemon.on(ControlCalls.createNetwork(), "network { id: \"nid\" }");
        assertThat(daemon.run("network create " + flags)).isEqualTo(new Run(0, "nid\n", ""));
        var expected = message("spec {" + spec + "}", CreateNetworkRequest.class).toBuilder();
        expected.getSpecBuilder().getAnnotationsBuilder().setName("n");
        assertThat(daemon.sent(ControlCalls.createNetwork())).isEqualTo(expected.build());
    }

    @Test
    void warningsOfANetworkStandBesideItsId() {
        daemon.on(ControlCalls.createNetwork(), "network { id: \"nid\" } warnings: \"w\"");
        assertThat(daemon.run("network create n")).isEqualTo(new Run(0, "nid\n", "w\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        --gateway 10.0.0.1 n                              => every ip-range or gateway must have a corresponding subnet
        --subnet 10.0.0.0/8 --subnet 10.1.0.0/16 n        => multiple overlapping subnet configuration is not supported
        --subnet 10.0.0.0/24 --gateway 10.1.0.1 n         => no matching subnet for gateway 10.1.0.1
        --subnet 10.0.0.0/24 --gateway 10.0.0.1 --gateway 10.0.0.2 n => cannot configure multiple gateways (10.0.0.2, 10.0.0.1) for the same subnet
        --subnet 10.0.0.0/24 --ip-range 10.0.0.0/25 --ip-range 10.0.0.128/25 n => cannot configure multiple ranges (10.0.0.128/25, 10.0.0.0/25) on the same subnet
        --subnet x n                                      => invalid CIDR address: x
        --ipv4=false n                                    => --ipv4=false is not supported yet
        """)
    void networkCreateRefusesAddressesThatDoNotFit(String flags, String message) {
        assertThat(daemon.run("network create " + flags)).isEqualTo(new Run(1, "", message + "\n"));
    }

    @Test
    void networkListAndRemove() {
        daemon.on(ControlCalls.listNetworks(), """
            networks { id: "aaaaaaaaaaaaaaaaaaaaaaaaa" spec { annotations { name: "front" } driver { name: "overlay" } } }
            networks { id: "bbbbbbbbbbbbbbbbbbbbbbbbb" spec { annotations { name: "ingress" } ingress: true } }
            """);
        assertThat(daemon.run("network ls").out()).isEqualTo("""
            NETWORK ID     NAME      DRIVER    SCOPE
            aaaaaaaaaaaa   front     overlay   swarm
            bbbbbbbbbbbb   ingress   overlay   swarm
            """);
        assertThat(daemon.run("network ls -q --no-trunc").out())
                .isEqualTo("aaaaaaaaaaaaaaaaaaaaaaaaa\nbbbbbbbbbbbbbbbbbbbbbbbbb\n");
        daemon.on(ControlCalls.getNetwork(), "");
        daemon.on(ControlCalls.removeNetwork(), "");
        assertThat(daemon.run("network rm a b").out()).isEqualTo("a\nb\n");
        daemon.on(ControlCalls.getNetwork(), "network { spec { ingress: true } }");
        assertThat(daemon.run("network rm ingress", "n\n").out())
                .startsWith("WARNING!")
                .doesNotEndWith("ingress\n");
        assertThat(daemon.run("network rm ingress", "y\n").out()).endsWith("[y/N] ingress\n");
        daemon.refuse(ControlCalls.getNetwork(), 404, "not_found", "network x not found");
        assertThat(daemon.run("network rm -f x")).isEqualTo(new Run(0, "", ""));
        assertThat(daemon.run("network rm x"))
                .isEqualTo(new Run(1, "", "Error response from daemon: network x not found\n"));
    }

    @Test
    void infoShowsTheNodeAndItsCluster() {
        daemon.on(NodeCalls.nodeInfo(), """
            state: LOCAL_ACTIVE node_id: "n1" node_address: "10.0.0.1" control_available: true hostname: "alpha" cpus: 2 memory_bytes: 8589934592
            remote_managers { address: "10.0.0.1:2377" } containers { running: 2 stopped: 1 } warnings: "no swap"
            managers: 1 nodes: 2
            cluster {
              id: "c1" default_address_pools: "10.0.0.0/8" subnet_size: 24 data_path_port: 4789
              root_ca { rotation {} } spec { signing_ca_certificate_pem: "PEM\\n" }
            }
            """);
        Run run = daemon.run("info");
        assertThat(run.status()).isZero();
        assertThat(run.err()).isEqualTo("WARNING: no swap\n");
        assertThat(run.out())
                .contains("""
                     Swarm: active
                      NodeID: n1
                      Is Manager: true
                      ClusterID: c1
                      Managers: 1
                      Nodes: 2
                      Default Address Pool: 10.0.0.0/8
                      SubnetSize: 24
                      Data Path Port: 4789
                      Orchestration:
                       Task History Retention Limit: 5
                      Raft:
                       Snapshot Interval: 10000
                       Heartbeat Tick: 1
                       Election Tick: 10
                      Dispatcher:
                       Heartbeat Period: 5 seconds
                      CA Configuration:
                       Expiry Duration: 3 months
                       Force Rotate: 0
                       Signing CA Certificate:\s
                    PEM

                      Autolock Managers: false
                      Root Rotation In Progress: true
                      Node Address: 10.0.0.1
                      Manager Addresses:
                       10.0.0.1:2377
                    """)
                .contains(" Containers: 3\n  Running: 2\n")
                .contains(" Total Memory: 8GiB\n");
        daemon.on(NodeCalls.nodeInfo(), "");
        assertThat(daemon.run("info").out()).contains(" Swarm: inactive\n").doesNotContain("NodeID");
        daemon.json("/info", "{\"Swarm\":{\"LocalNodeState\":\"active\"}}");
        assertThat(daemon.run("info --format {{.Swarm.LocalNodeState}}").out()).isEqualTo("active\n");
    }

    @Test
    void infoAsksNobodyButItsOwnDaemon() {
        daemon.on(NodeCalls.nodeInfo(), """
            state: LOCAL_ACTIVE node_id: "n1" control_available: true error: "2 of 3 managers do not answer"
            cluster { id: "c1" subnet_size: 24 } nodes: 5 managers: 3
            """);
        assertThat(daemon.run("info").out())
                .contains("  Error: 2 of 3 managers do not answer\n", "  ClusterID: c1\n  Managers: 3\n  Nodes: 5\n");
        assertThat(daemon.requests()).hasSize(1);
    }

    @Test
    void versionShowsBothSidesAndTheClientAlone() {
        daemon.on(
                NodeCalls.version(),
                "version: \"9.9\" api_version: \"1.51\" min_api_version: \"1.24\" os: \"linux\" architecture:"
                        + " \"amd64\"");
        Run run = daemon.run("version");
        assertThat(run.status()).isZero();
        assertThat(run.out())
                .startsWith("Client: Muster\n Version: ")
                .contains("\n API version:       1.51\n")
                .contains("\n Context:           default\n")
                .contains("Server: Muster\n Engine:\n  Version:          9.9\n")
                .contains("API version:      1.51 (minimum version 1.24)");
        daemon.json("/version", "{\"Version\":\"9.9\"}");
        assertThat(daemon.run("version --format {{.Server.Version}}").out()).isEqualTo("9.9\n");
        assertThat(daemon.run("version --format {{.Client.ApiVersion}}/{{.Client.Context}}")
                        .out())
                .isEqualTo("1.51/default\n");
        assertThat(daemon.run("--version").out()).startsWith("Muster version ");
    }

    @Test
    void withoutADaemonVersionStillShowsTheClient() {
        Run run = daemon.run("-H unix:///nonexistent/s version");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).startsWith("Client: Muster\n");
        assertThat(run.err()).startsWith("Cannot connect to the Muster daemon at unix:///nonexistent/s.");
    }

    @Test
    void helpDescribesCommandsAndFlags() {
        assertThat(daemon.run("--help").out())
                .startsWith("Usage:  muster [OPTIONS] COMMAND\n")
                .contains("  service ")
                .contains("  version ");
        assertThat(daemon.run("service").out()).contains("  create ").contains("  rollback ");
        assertThat(daemon.run("help service ls").out())
                .isEqualTo(daemon.run("service ls --help").out())
                .isEqualTo("""
                    Usage:  muster service ls [OPTIONS]

                    List services

                    Aliases:
                      muster service ls, muster service list

                    Options:
                      -f, --filter=filter   Show only what matches KEY=VALUE
                          --format=string   Print with a Go template, 'table TEMPLATE', or 'json'
                      -q, --quiet           Show only IDs
                    """);
        assertThat(daemon.run("service create nginx --help").out()).isEmpty();
        assertThat(daemon.run("service create --name --help nginx -h").status()).isEqualTo(1);
        assertThat(daemon.requests())
                .extracting(FakeDaemon.Request::path)
                .containsOnly(ControlCalls.createService().path());
    }

    @Test
    void completionScripts() {
        assertThat(daemon.run("completion bash").out()).contains("complete -F _muster muster");
        assertThat(daemon.run("completion zsh").out()).startsWith("#compdef muster");
        assertThat(daemon.run("completion fish"))
                .isEqualTo(new Run(1, "", "unknown shell fish: valid options are bash and zsh\n"));
    }
}
