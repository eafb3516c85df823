package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackConfigTest {

    private static Stacks everyKey() {
        return Stacks.of(Stacks.resource("every-key.yml"))
                .with("HOME", "/home/me")
                .file("/stack/x.env", "X=1\n# a comment\n  Y=2 3 \nHOME\nNOPE\n");
    }

    /** As a stock client prints it, except for build's further keys and oom_score_adj, which that leaves out. */
    @Test
    void printsEveryKeyInTheLongForm() {
        assertThat(everyKey().config()).isEqualTo(Stacks.resource("every-key.config.yml"));
    }

    @Test
    void theOutputIsAStackFileWithTheSameOutput() {
        String once = everyKey().config();
        String file = once.replace("    env_file:\n      - x.env\n", "");
        assertThat(Stacks.of(file).config()).isEqualTo(file);
    }

    @Test
    void laysTheLaterFileOverTheEarlier() {
        String earlier = """
            services:
              a:
                image: x
                init: true
                tty: true
                command: [a]
                cap_add: [A]
                dns: [1.1.1.1]
                environment: {A: B, Q: z}
                labels: {a: b}
                healthcheck: {test: x, retries: 3, interval: 3s}
                logging: {driver: d, options: {a: b}}
                networks: {n: {aliases: [a], driver_opts: {q: 1}}, m: }
                ports: ["80:80", "81:81/udp", {target: 9}]
                secrets: [{source: s, target: q}, r]
                ulimits: {nproc: 3, core: 4}
                volumes: ["v:/x", "w:/b"]
                deploy:
                  replicas: 3
                  labels: {a: b}
                  update_config: {parallelism: 3, order: start-first}
                  placement: {constraints: [a==b]}
                  resources: {limits: {cpus: "1", memory: 1g}}
            networks: {n: {driver: x, labels: {a: b}}}
            x-a: 1
            """;
        String later = """
            services:
              a:
                init: false
                tty: false
                command: [b, c]
                cap_add: [B]
                dns: [2.2.2.2]
                environment: {A: , B: C}
                labels: {a: "", c: d}
                healthcheck: {test: [CMD, y], retries: 0}
                logging: {options: {c: d}}
                networks: {n: {driver_opts: {z: 1}}, k: }
                ports: ["80:80/udp", {target: 8}]
                secrets: [{source: s, uid: "3"}]
                ulimits: {nproc: {soft: 5, hard: 6}}
                volumes: ["./x:/x:ro"]
                deploy:
                  replicas: 0
                  labels: {c: d}
                  update_config: {parallelism: 0, delay: 3s}
                  placement: {constraints: [c==d]}
                  resources: {limits: {cpus: "2"}}
              b: {image: y}
            networks: {n: {attachable: true}}
            x-b: 2
            """;
        assertThat(Stacks.of(earlier, later).strict().config()).isEqualTo(Stacks.resource("merged.config.yml"));
    }

    @Test
    void anotherLogDriverReplacesTheOptions() {
        String yaml = Stacks.of(
                        "services: {a: {logging: {driver: x, options: {a: b}}}}",
                        "services: {a: {logging: {driver: z, options: {c: d}}}}")
                .config();
        assertThat(yaml).isEqualTo("""
            version: "3.13"
            services:
              a:
                logging:
                  driver: z
                  options:
                    c: d
            """);
    }

    @Test
    void leavesVariablesAloneIfAsked() {
        assertThat(Stacks.of("services: {a: {image: \"${X}\"}}").with("X", "y").config(false))
                .isEqualTo("""
                    version: "3.13"
                    services:
                      a:
                        image: ${X}
                    """);
    }

    @Test
    void findsWhatADeploymentWouldRefuse() {
        String file = """
            services:
              a: {image: x, networks: [n], deploy: {resources: {limits: {cpus: 500m}}}}
              b: {build: .}
            secrets: {s: {file: ./gone}}
            """;
        var rendered = Stacks.of(file).rendered(true);
        assertThat(rendered.yaml()).contains("      context: .");
        assertThat(rendered.refused())
                .extracting(Object::toString)
                .satisfiesExactlyInAnyOrder(
                        problem -> assertThat(problem).startsWith("f1.yml:2:68: service a: cpus: failed to parse 500m"),
                        problem -> assertThat(problem).startsWith("f1.yml:2:28: service a: undefined network \"n\""));
        assertThat(rendered.warnings())
                .containsExactly("open /stack/gone: no such file or directory: a deployment needs it");
        assertThat(Stacks.of(file).rendered(false).refused()).isEmpty();
    }

    @Test
    void warnsOfADollarThatAnotherReadingWouldFillIn() {
        var rendered = Stacks.service("command: [echo, a$$, $$HOME]").rendered(true);
        assertThat(rendered.yaml()).contains("- $HOME");
        assertThat(rendered.warnings())
                .singleElement()
                .asString()
                .startsWith("f1.yml:1:53: the output has a single $ here");
        assertThat(Stacks.of("services: {a: {image: b}}\nvolumes: {v: {labels: {price: $$a}}}")
                        .rendered(true)
                        .warnings())
                .anyMatch(warning -> warning.startsWith("f1.yml:2:31: the output has a single $ here"));
    }

    @Test
    void findsNothingInAStackThatCanBeDeployed() {
        String file = "name: n\nservices: {a: {image: x, volumes: ['v:/v']}}\nvolumes: {v: }";
        var rendered = Stacks.of(file).rendered(true);
        assertThat(rendered.refused()).isEmpty();
        assertThat(rendered.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        image: x, deploy: {placement: {constraints: ["node.labels.type == ${UNSET}"]}} => f1.yml:1:61: service a: invalid constraint 'node.labels.type == ': value '' is invalid (UNSET is not set)
        image: x, deploy: {placement: {constraints: [role==x]}} => f1.yml:1:61: service a: unknown constraint 'role'
        image: "x:${UNSET}" => f1.yml:1:23: service a: ContainerSpec:
        image: x, volumes: ["nfs:/v"] => invalid option: "speed"
        image: x, networks: [host, default] => service a: network host cannot be combined with other networks
        image: x, networks: [wide] => network wide: ipam configuration: invalid subnet 10.0.0.1/8
        image: x, ports: ["80:80", "80:81"] => service a: EndpointSpec: duplicate published ports
        image: x, ports: ["80:80"]}, b: {image: x, ports: ["80:81"] => service b: port '80' is already in use by service 'a'
        image: x, secrets: [s], isolation: hyperv => service a: ContainerSpec: isolation
        image: x, hostname: "bad host!" => f1.yml:1:36: service a: invalid hostname "bad host!"
        image: x, logging: {driver: splunk} => splunk
        """)
    void findsWhatManagersWouldRefuse(String lines, String problem) {
        String file = "services: {a: {" + lines
                + "}}\nvolumes: {nfs: {driver_opts: {speed: high}}}\nsecrets: {s: {file: gone}}\n"
                + "networks: {host: {external: true}, wide: {ipam: {config: [{subnet: 10.0.0.1/8}]}}}";
        assertThat(Stacks.of(file).rendered(true).refused())
                .singleElement()
                .asString()
                .contains(problem);
    }
}
