package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Files that use parts of the Compose specification that stock stack files do not have. */
class ComposeFilesTest {

    private static List<String> services(Stacks stack) {
        return stack.specs().getServicesList().stream()
                .map(service -> service.getAnnotations().getName())
                .toList();
    }

    private static ContainerSpec container(Stacks stack) {
        return stack.web().getTask().getContainer();
    }

    @Test
    void profilesChooseServices() {
        String file = """
            services:
              web: {image: x}
              debug: {image: x, profiles: [debug, dev]}
              test: {image: x, profiles: [test]}
            """;
        assertThat(services(Stacks.of(file))).containsExactly("s_web");
        assertThat(services(Stacks.of(file).profiles("dev"))).containsExactly("s_debug", "s_web");
        assertThat(services(Stacks.of(file).profiles("*"))).hasSize(3);
        assertThat(services(Stacks.of(file).with("COMPOSE_PROFILES", "test, debug")))
                .hasSize(3);
        assertThat(services(Stacks.of(file).with("COMPOSE_PROFILES", "test").profiles("debug")))
                .containsExactly("s_debug", "s_web");
        assertThat(services(Stacks.of(file).file("/stack/.env", "COMPOSE_PROFILES=test")))
                .containsExactly("s_test", "s_web");
        assertThat(Stacks.of(file).profiles("dev").config()).contains("debug:").doesNotContain("profiles", "test:");
    }

    @Test
    void aServiceExtendsAnother() {
        String file = """
            services:
              web:
                extends: base
                image: web
                tty: false
                environment: {B: own, C: ''}
                command: [b]
                ports: !override ['81:81']
                labels: !reset null
              base:
                image: base
                tty: true
                environment: [A=1, B=2, C=3]
                command: [a]
                ports: ['80:80']
                labels: {a: b}
                cap_add: [KILL]
            """;
        var web = Stacks.of(file).specs().getServices(1);
        assertThat(web.getTask().getContainer().getImage()).isEqualTo("web:latest");
        assertThat(web.getTask().getContainer().getTty()).isFalse();
        assertThat(web.getTask().getContainer().getEnvList()).containsExactly("A=1", "B=own", "C=");
        assertThat(web.getTask().getContainer().getArgsList()).containsExactly("b");
        assertThat(web.getTask().getContainer().getLabelsMap()).doesNotContainKey("a");
        assertThat(web.getTask().getContainer().getCapabilityAddList()).containsExactly("CAP_KILL");
        assertThat(web.getEndpoint().getPortsList())
                .singleElement()
                .satisfies(port -> assertThat(port.getTargetPort()).isEqualTo(81));
    }

    @Test
    void aServiceExtendsOneOfAnotherFile() {
        var stack = Stacks.of("services: {web: {extends: {file: common/base.yml, service: app}, environment: {C: 3}}}")
                .file("/stack/common/base.yml", """
                    services:
                      app: {extends: {service: root}, volumes: [./data:/data], env_file: a.env}
                      root: {image: "${IMAGE}"}
                    """)
                .file("/stack/common/a.env", "A=1\n")
                .with("IMAGE", "x");
        assertThat(container(stack).getImage()).isEqualTo("x:latest");
        assertThat(container(stack).getEnvList()).containsExactly("A=1", "C=3");
        assertThat(container(stack).getMounts(0).getSource()).isEqualTo("/stack/common/data");
    }

    @Test
    void saysWhichExtensionIsWrong() {
        assertThat(Stacks.of("services: {a: {extends: b}, b: {extends: {service: a}}}")
                        .problems())
                .isEqualTo("f1.yml:1:25: service a extends itself\nf1.yml:1:42: service b extends itself");
        assertThat(Stacks.service("extends: gone").problems())
                .isEqualTo("f1.yml:1:41: service web extends \"gone\", which does not exist");
        assertThat(Stacks.service("extends: {file: b.yml, service: gone}")
                        .file("/stack/b.yml", "services: {}")
                        .problems())
                .isEqualTo("f1.yml:1:41: service web extends \"gone\", which does not exist in /stack/b.yml");
        assertThat(Stacks.service("extends: {file: b.yml, service: gone}").problems())
                .isEqualTo("f1.yml:1:41: open /stack/b.yml: no such file or directory");
    }

    @Test
    void aFileIncludesOthers() {
        var stack = Stacks.of("""
            include:
              - db/compose.yml
              - {path: [q/a.yml, q/b.yml], project_directory: ., env_file: q.env}
            services:
              web: {image: "x:${TAG}", depends_on: [db]}
            """)
                .file("/stack/.env", "TAG=1\n")
                .file("/stack/db/compose.yml", """
                    include: [volumes.yml]
                    services: {db: {image: "db:${TAG}-${OTHER}", volumes: ['data:/data', './init:/init']}}
                    """)
                .file("/stack/db/volumes.yml", "volumes: {data: {}}")
                .file("/stack/db/.env", "TAG=2\nOTHER=3\n")
                .file("/stack/q/a.yml", "services: {queue: {image: 'q:${Q}', volumes: ['./q:/q']}}")
                .file("/stack/q/b.yml", "services: {queue: {user: me}}")
                .file("/stack/q.env", "Q=4");
        var specs = stack.specs();
        assertThat(specs.getServicesList())
                .extracting(service -> service.getTask().getContainer().getImage())
                .containsExactly("db:1-3", "q:4", "x:1");
        var db = specs.getServices(0).getTask().getContainer();
        assertThat(db.getMountsList())
                .extracting(dev.muster.api.Mount::getSource)
                .containsExactly("s_data", "/stack/db/init");
        var queue = specs.getServices(1).getTask().getContainer();
        assertThat(queue.getMounts(0).getSource()).isEqualTo("/stack/q");
        assertThat(queue.getUser()).isEqualTo("me");
        assertThat(specs.getServices(2).getDependenciesCount()).isOne();
        assertThat(stack.config()).contains("queue:").doesNotContain("include");
    }

    @Test
    void onlyALaterFileOverridesAnIncludedOne() {
        String included = "services: {db: {image: x}}";
        assertThat(Stacks.of("include: [b.yml]\nservices: {db: {image: y}}")
                        .file("/stack/b.yml", included)
                        .problems())
                .isEqualTo("f1.yml:2:12: services.db is also in an included file: /stack/b.yml:1:12 (to change what is"
                        + " included, use an additional file with -c)");
        assertThat(Stacks.of("include: [b.yml]\nservices: {}", "services: {db: {image: y}}")
                        .file("/stack/b.yml", included)
                        .web()
                        .getTask()
                        .getContainer()
                        .getImage())
                .isEqualTo("y:latest");
        assertThat(Stacks.of("include: [b.yml]")
                        .file("/stack/b.yml", "include: [b.yml]")
                        .problems())
                .isEqualTo("/stack/b.yml:1:11: /stack/b.yml includes itself");
    }

    @Test
    void aLaterFileRemovesAndReplaces() {
        String earlier = """
            services:
              web: {image: x, ports: ['80:80'], environment: {A: 1, B: 2}, command: [a], deploy: {replicas: 3}}
              old: {image: x}
            """;
        String later = """
            services:
              web:
                ports: !override ['81:81']
                environment: {A: !reset null, C: 3}
                deploy: !reset {}
              old: !reset null
            """;
        var stack = Stacks.of(earlier, later);
        assertThat(services(stack)).containsExactly("s_web");
        assertThat(container(stack).getEnvList()).containsExactly("B=2", "C=3");
        assertThat(stack.web().getReplicated().hasReplicas()).isFalse();
        assertThat(stack.web().getEndpoint().getPortsCount()).isOne();
        assertThat(stack.parsed().warnings()).isEmpty();
    }

    @Test
    void contentsComeFromVariablesAndFromTheFile() {
        var stack = Stacks.of("""
            services: {web: {image: x, secrets: [s], configs: [c, d]}}
            secrets: {s: {environment: TOKEN}}
            configs:
              c: {content: "port = ${PORT}\\n"}
              d: {environment: PORT}
            """).with("TOKEN", "hush").with("PORT", "80");
        assertThat(stack.specs().getSecrets(0).getData().toStringUtf8()).isEqualTo("hush");
        assertThat(stack.specs().getConfigsList())
                .extracting(config -> config.getData().toStringUtf8())
                .containsExactly("port = 80\n", "80");
        assertThat(stack.config()).contains("environment: TOKEN").doesNotContain("hush");
        assertThat(Stacks.of("secrets: {s: {environment: TOKEN}}").problems())
                .isEqualTo("f1.yml:1:28: secret s: the variable TOKEN is not set");
        assertThat(Stacks.of("configs: {c: {content: a, file: b}}").problems())
                .isEqualTo("f1.yml:1:27: config c: config.file and config.content conflict; only use config.file");
    }

    @Test
    void theFileBesideSetsVariables() {
        var stack = Stacks.service("environment: {A: $A, B: $B, C: , D: ''}, hostname: $E")
                .with("A", "shell")
                .file("/stack/.env", """
                    # comment
                    A=file
                    export B="b ${A}\\tc"   # comment
                    C='$lit'

                    D=file
                    E: e # comment
                    F=a#b
                    """);
        assertThat(container(stack).getEnvList()).containsExactly("A=shell", "B=b shell\tc", "C=$lit", "D=");
        assertThat(container(stack).getHostname()).isEqualTo("e");
        assertThat(stack.parsed().warnings()).containsExactly("/stack/.env sets B, C, E");
        assertThat(container(Stacks.service("hostname: $E$F")
                                .file("/stack/.env", "E=1")
                                .file("/a.env", "E=2\nF=3")
                                .file("/b.env", "F=4$E")
                                .envFiles("/a.env", "/b.env"))
                        .getHostname())
                .isEqualTo("242");
    }

    @Test
    void mistakesInTheFileBesideKeepNoStackFromStarting() {
        var stack = Stacks.service("hostname: $A").file("/stack/.env", "some text\nA=1\nB=${\n");
        assertThat(container(stack).getHostname()).isEqualTo("1");
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "/stack/.env:1:1: this line sets no variable (expected NAME=VALUE)",
                        "/stack/.env:3:1: invalid interpolation format in B's value (to keep a $, put single quotes around the value)",
                        "/stack/.env sets A");
        assertThat(Stacks.service("hostname: $A").envFiles("/gone").problems())
                .isEqualTo("/gone: open /gone: no such file or directory");
    }

    @Test
    void aVariableThatMayBeInAnUnreadableFileIsNotTakenForEmpty() {
        byte[] windows = "PASSWORD=K\u00E4se".getBytes(Charset.forName("windows-1252"));
        for (String use : List.of(
                "hostname: a$PASSWORD",
                "user: '${PASSWORD:-b}'",
                "environment: [PASSWORD]",
                "build: {context: ., args: [PASSWORD]}",
                "profiles: [debug]")) {
            assertThat(Stacks.service(use).file("/stack/.env", windows).problems())
                    .isEqualTo("/stack/.env:1:11: the text is not UTF-8 (save the file as UTF-8)");
        }
        assertThat(Stacks.of("include: [db/a.yml]")
                        .file("/stack/db/a.yml", "services: {db: {image: x, environment: [PASSWORD]}}")
                        .file("/stack/db/.env", windows)
                        .problems())
                .startsWith("/stack/db/.env:1:11: the text is not UTF-8");
        var other = Stacks.service("hostname: a$NAME").with("NAME", "b").file("/stack/.env", windows);
        assertThat(container(other).getHostname()).isEqualTo("ab");
    }

    @Test
    void limitsAreTakenFromBothPlaces() {
        String compose = "cpus: 0.5, mem_limit: 512m, mem_reservation: 256m, pids_limit: 9, scale: 3";
        String stack = "deploy: {replicas: 3, resources: {limits: {cpus: '0.5', memory: 512m, pids: 9},"
                + " reservations: {memory: 256m}}}";
        assertThat(Stacks.service(compose).web())
                .isEqualTo(Stacks.service(stack).web());
        assertThat(Stacks.service("cpu_quota: 50000, pids_limit: -1").web())
                .isEqualTo(Stacks.service("deploy: {resources: {limits: {cpus: '0.5'}}}")
                        .web());
        assertThat(Stacks.service("cpus: 3, " + stack).web())
                .isEqualTo(Stacks.service(stack).web());
    }

    @Test
    void containersHaveDevicesAndPrivileges() {
        var container = container(Stacks.service("""
            privileged: true, shm_size: 256m,
            devices: [/dev/fuse, '/dev/a:/dev/b:r', {source: /dev/c, target: /dev/d}],
            security_opt: ['no-new-privileges:true', seccomp=unconfined, 'apparmor:unconfined']\
            """));
        assertThat(container.getPrivileged()).isTrue();
        assertThat(container.getDevicesList())
                .extracting(device -> device.getSource() + " " + device.getTarget() + " " + device.getPermissions())
                .containsExactly("/dev/fuse /dev/fuse rwm", "/dev/a /dev/b r", "/dev/c /dev/d rwm");
        assertThat(container.getPrivileges().getNoNewPrivileges()).isTrue();
        assertThat(container.getPrivileges().getApparmorDisabled()).isTrue();
        assertThat(container.getMounts(0).getTmpfs().getSizeBytes()).isEqualTo(256 << 20);
        assertThat(container(Stacks.service("privileged: false, security_opt: [label=disable]")))
                .isEqualTo(container(Stacks.service("")));
    }

    @Test
    void warnsOnceForEachKindOfIgnoredKey() {
        String file = """
            name: shop
            services:
              a: {image: x, container_name: a, ipc: host, pid: host, networks: {n: {ipv4_address: 10.0.0.2}}}
              b: {image: x, container_name: b, mac_address: "02:42", expose: [80], pull_policy: always}
            networks: {n: {driver: bridge}}
            """;
        assertThat(Stacks.of(file).parsed().warnings())
                .containsExactly(
                        "driver: bridge creates an overlay network here, because services run on several nodes: n",
                        "ipc, pid have no effect here: each container has its own",
                        "ipv4_address, mac_address have no effect here: tasks get their addresses from the network",
                        "f1.yml:1:7: the name shop has no effect: the stack is deployed as s");
        assertThat(Stacks.of(file).specs().getNetworksList())
                .extracting(network -> network.getDriver().getName())
                .containsOnly("overlay");
    }

    @Test
    void theVersionChangesNothing() {
        for (String version : List.of("2", "2.4", "3.0", "3.99")) {
            String file = "version: '" + version + "'\nservices: {web: {image: x, init: true}}";
            assertThat(container(Stacks.of(file)).getInit()).isTrue();
        }
        assertThat(Stacks.of("version: '3.8'", "version: '3.1'")
                        .parsed()
                        .specs()
                        .getNamespace())
                .isEqualTo("s");
    }
}
