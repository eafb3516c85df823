package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code --strict-swarm}, files are read as stock {@code docker stack deploy} reads them. */
class StrictSwarmTest {

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        include: [x]                    => f1.yml:1:1: (root) Additional property include is not allowed (specify several files with -c instead)
        version: "2"                    => f1.yml:1:10: unsupported Compose file version: 2 (versions 3.0 to 3.13 are supported; you can also remove the line)
        version: "3.14"                 => f1.yml:1:10: unsupported Compose file version: 3.14 (versions 3.0 to 3.13 are supported; you can also remove the line)
        version: 3.8                     => f1.yml:1:10: version must be a string (such as version: "3.8")
        name: x                          => f1.yml:1:1: (root) Additional property name is not allowed (the stack name is set on the command line: remove it)
        """)
    void refusesFiles(String file, String expected) {
        assertThat(Stacks.of(file).strict().problems()).startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        cpus: 3             => f1.yml:1:32: services.web Additional property cpus is not allowed (in a stack file, use deploy.resources.limits.cpus)
        mem_limit: 3m       => f1.yml:1:32: compose file contains unsupported options: services.web.mem_limit (use deploy.resources for limits and reservations)
        profiles: [a]       => f1.yml:1:32: services.web Additional property profiles is not allowed (stack files have no profiles)
        extends: a          => f1.yml:1:32: compose file contains unsupported options: services.web.extends
        group_add: [a]      => f1.yml:1:32: services.web Additional property group_add is not allowed (it works without --strict-swarm)
        ports: ["80", "80"] => f1.yml:1:46: services.web.ports array items[0,1] must be unique
        user: "^a$"         => f1.yml:1:38: invalid interpolation format for services.web.user: "^a$"
        hostname: 3         => f1.yml:1:42: services.web.hostname must be a string (found an integer: put quotes around 3)
        labels: {a: true}   => f1.yml:1:44: services.web.labels.a must be a string, number or null (found a boolean: put quotes around true)
        command: 3          => f1.yml:1:41: services.web.command must be a string
        deploy: {replicas: "3"}         => f1.yml:1:51: services.web.deploy.replicas must be an integer (found a string: remove the quotes)
        tty: "true"                     => f1.yml:1:37: services.web.tty must be a boolean (found a string: remove the quotes)
        volumes:                        => f1.yml:1:40: services.web.volumes must be a list (found nothing)
        env_file: [{path: a}]           => f1.yml:1:43: services.web.env_file.0 must be a string
        devices: [{source: /dev/fuse}]  => f1.yml:1:42: services.web.devices.0 must be a string
        depends_on: {a: {condition: service_healthy}} => f1.yml:1:44: services.web.depends_on must be a list
        """)
    void refusesLinesOfAService(String lines, String expected) {
        assertThat(Stacks.service(lines).strict().problems()).startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        secrets: {a: {environment: A}}  => `printf %s "$VALUE" | muster secret create NAME -`
        configs: {a: {content: b}}      => put the text into a file and refer to it with file:
        networks: {a: {ipam: {config: [{gateway: 10.0.0.1}]}}} => `muster network create --gateway`
        """)
    void saysWhatToDoInstead(String file, String hint) {
        assertThat(Stacks.of(file).strict().problems()).contains(hint);
    }

    /** Keys that are younger than the version that the file declares. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        3.0 | secrets: [a]                      => services.web Additional property secrets is not allowed | 3.1
        3.1 | ports: [{target: 80}]             => services.web.ports.0 Additional property target is not allowed | 3.2
        3.2 | configs: [a]                      => services.web Additional property configs is not allowed | 3.3
        3.3 | healthcheck: {start_period: 1s}   => services.web.healthcheck Additional property start_period is not allowed | 3.4
        3.4 | isolation: x                      => services.web Additional property isolation is not allowed | 3.5
        3.6 | init: true                        => services.web Additional property init is not allowed | 3.7
        3.6 | x-mine: 1                         => services.web Additional property x-mine is not allowed | 3.7
        3.7 | deploy: {placement: {max_replicas_per_node: 1}} => services.web.deploy.placement Additional property max_replicas_per_node is not allowed | 3.8
        3.8 | deploy: {resources: {limits: {pids: 1}}} => services.web.deploy.resources.limits Additional property pids is not allowed | 3.9
        3.11 | healthcheck: {start_interval: 1s} => services.web.healthcheck Additional property start_interval is not allowed | 3.12
        3.12 | oom_score_adj: 1                 => services.web Additional property oom_score_adj is not allowed | 3.13
        """)
    void refusesKeysThatTheDeclaredVersionDoesNotHave(String file, String expected) {
        String version = file.substring(0, file.indexOf('|')).strip();
        String lines = file.substring(file.indexOf('|') + 1).strip();
        String message = expected.substring(0, expected.indexOf('|')).strip();
        String since = expected.substring(expected.indexOf('|') + 1).strip();
        String problems = Stacks.of("version: \"" + version + "\"\nservices: {web: {image: nginx, " + lines + "}}")
                .strict()
                .problems();
        assertThat(problems)
                .contains(
                        message + " (needs version " + since + " or later, but the file has version " + version + ")");
        String younger = Stacks.of("version: \"" + since + "\"\nservices: {web: {image: nginx, " + lines + "}}")
                .strict()
                .problems();
        assertThat(younger).doesNotContain("not allowed");
    }

    @Test
    void refusesFilesOfDifferentVersions() {
        assertThat(Stacks.of("version: \"3.7\"", "version: \"3.8\"").strict().problems())
                .isEqualTo("f2.yml:1:1: version mismatched between two composefiles : 3.7 and 3.8");
    }

    @Test
    void saysThatTheFileBesideIsNotRead() {
        assertThat(Stacks.service("environment: {A: \"${LEVEL:-x}\", B: $SET}")
                        .with("SET", "1")
                        .file("/stack/.env", "SET=2\nLEVEL=3\nMORE=4\n")
                        .strict()
                        .parsed()
                        .warnings())
                .containsExactly("/stack/.env sets LEVEL, but stack files do not use it: load it first with `set -a; ."
                        + " /stack/.env; set +a`");
    }

    @Test
    void warnsOnceOfWhatHasNoEffect() {
        String file = """
            services:
              a: {image: x, restart: always, build: ., privileged: false, expose: [80], ports: ["0.0.0.0:80:80"]}
              b: {image: x, build: ., container_name: b, depends_on: [a], networks: {default: {ipv4_address: 10.0.0.1}}}
            configs:
              c: {external: {name: d}}
            """;
        assertThat(Stacks.of(file).strict().parsed().warnings())
                .containsExactly(
                        "config c: config.external.name is deprecated in favor of config.name",
                        "Ignoring unsupported options: build, depends_on, ipv4_address, privileged, restart\n",
                        """
                        Ignoring deprecated options:

                        container_name: Setting the container name is not supported.

                        expose: Exposing ports is unnecessary - services on the same network can access each other's \
                        containers on any port.

                        """);
    }

    @Test
    void aModeInQuotesIsWarnedOf() {
        assertThat(Stacks.of("services: {a: {image: x, secrets: [{source: s, mode: '${M:-0440}'}]}}\n"
                                + "secrets: {s: {external: true}}")
                        .strict()
                        .parsed()
                        .warnings())
                .containsExactly(
                        "f1.yml:1:54: mode \"0440\" is read as a decimal number, which makes it 0670 (write it without"
                                + " quotes: 0440)");
    }

    @Test
    void servicesNeedOverlayNetworks() {
        assertThat(Stacks.of("services: {a: {image: x, networks: [n]}}\nnetworks: {n: {driver: bridge}}")
                        .strict()
                        .problems())
                .isEqualTo("f1.yml:2:24: network n: services cannot use a bridge network (they need an overlay network:"
                        + " remove the driver line)");
        assertThat(Stacks.of("services: {a: {image: x}}\nnetworks: {n: {driver: bridge}}")
                        .strict()
                        .specs()
                        .getNetworksCount())
                .isEqualTo(1);
    }

    @Test
    void defaultsEndAtTheFirstBraceAndWorkWithoutBraces() {
        String lines = "environment: {A: '${UNSET:-${SET}}', B: '$UNSET-x', C: '$SET-x'}";
        assertThat(Stacks.service(lines)
                        .with("SET", "set")
                        .strict()
                        .web()
                        .getTask()
                        .getContainer()
                        .getEnvList())
                .containsExactly("A=${SET}", "B=x", "C=set");
    }

    @Test
    void dependenciesAndPrivilegesHaveNoEffect() {
        String with = "services: {a: {image: x, privileged: true, devices: [/dev/fuse], depends_on: [b], shm_size: 1g,"
                + " security_opt: [no-new-privileges], restart: 'no'}, b: {image: x}}";
        assertThat(Stacks.of(with).strict().specs())
                .isEqualTo(Stacks.of("services: {a: {image: x}, b: {image: x}}")
                        .strict()
                        .specs());
    }
}
