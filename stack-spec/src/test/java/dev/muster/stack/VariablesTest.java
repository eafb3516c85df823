package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Variables that are not set, and their effects. */
class VariablesTest {

    @Test
    void warnsOfWhatIsNotSetOnce() {
        assertThat(Stacks.service("environment: {A: $LEVEL, B: \"${LEVEL}\", C: \"${OTHER:-x}\"}")
                        .parsed()
                        .warnings())
                .containsExactly("f1.yml:1:49: LEVEL is not set: an empty string is used");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        volumes: ["${DATA}:/data"]     => f1.yml:1:42: invalid volume specification: ":/data" (expected [SOURCE:]TARGET[:OPTIONS]; DATA is not set)
        deploy: {replicas: "${N}"}     => f1.yml:1:51: error while interpolating services.web.deploy.replicas: failed to cast to expected type: "" is not a whole number (N is not set)
        ports: ["${P}:80/${Q}x"]       => f1.yml:1:40: services.web.ports.0 Does not match format 'ports' (invalid proto: x (tcp, udp or sctp); expected [PUBLISHED:]TARGET[/PROTOCOL] such as "8080:80/tcp"; P is not set, Q is not set)
        """)
    void namesTheVariableThatMakesAValueWrong(String line, String expected) {
        assertThat(Stacks.service(line).problems()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services: {a: {image: a, volumes: ['${X}/:/d']}}",
                "services: {a: {image: a, volumes: [{type: bind, source: '/srv/${X}', target: /d}]}}",
                "{services: {a: {image: a, volumes: ['d:/d']}}, volumes: {d: {name: 'db$X'}}}",
                "services: {a: {image: '${X}app'}}",
                "services: {a: {image: a, ports: ['${X}80:80']}}"
            })
    void refusesAnUnsetVariableInASourceAnImageOrAPort(String file) {
        assertThat(Stacks.of(file).problems()).contains("needs a variable", "${X:-}", "X is not set");
    }

    @Test
    void refusesASourceWhoseValueInAnEnvFileLacksAVariable() {
        var stack = Stacks.of("services: {a: {image: a, volumes: ['${DATA}:/d'], environment: {A: $DATA}}}")
                .envFiles("/a.env")
                .file("/a.env", "ROOT=${BASE}/\nDATA=${ROOT}");

        assertThat(stack.problems()).contains("needs a variable", "${BASE:-}", "BASE is not set in the value of DATA");
        assertThat(stack.with("DATA", "/srv").specs().getServicesCount()).isOne();
    }

    @Test
    void acceptsAnUnsetVariableThatMayBeEmptyOrIsNotUsed() {
        var stack = Stacks.of(
                "services: {a: {image: '${X:-}app', volumes: ['/a:/d$RO']}, b: {image: '${X}b'}, c: {image: '${X}c', profiles: [p]}}",
                "services: {b: {image: b}}");
        assertThat(stack.specs().getServicesCount()).isEqualTo(2);
    }

    @Test
    void namesTheVariableThatLeavesAServiceWithoutImage() {
        assertThat(Stacks.of("services: {a: {image: $IMAGE}}").problems())
                .startsWith("f1.yml:1:23: invalid image reference for service a: no image specified")
                .endsWith("; IMAGE is not set)");
    }

    @Test
    void inStockFilesAnEmptyVariableKeepsTheEarlierValue() {
        String earlier = "services: {a: {image: x, environment: {MODE: live, LEVEL: info, C: d}, labels: {l: m}}}";
        String later = "services: {a: {environment: {MODE: \"${NOT_SET}\", LEVEL: '', C: e}, labels: {l: ''}}}";
        assertThat(Stacks.of(earlier, later)
                        .strict()
                        .web()
                        .getTask()
                        .getContainer()
                        .getEnvList())
                .containsExactly("C=e", "LEVEL=info", "MODE=live");
        assertThat(Stacks.of(earlier, later)
                        .strict()
                        .web()
                        .getTask()
                        .getContainer()
                        .getLabelsOrThrow("l"))
                .isEmpty();
        assertThat(Stacks.of(earlier, later).strict().parsed().warnings())
                .contains("f2.yml:1:57: LEVEL is empty, so it keeps its value from f1.yml:1:59");
    }

    @Test
    void aPortIsOnePortWithItsProtocol() {
        String earlier = "services: {a: {image: x, ports: ['53:53/tcp', '53:53/udp', 70, 71]}}";
        String later = "services: {a: {ports: ['8080:80', '53:54/udp']}}";
        assertThat(Stacks.of(earlier, later).web().getEndpoint().getPortsList())
                .extracting(port -> port.getPublishedPort() + ":" + port.getTargetPort() + port.getProtocol())
                .containsExactly(
                        "0:70PROTOCOL_TCP",
                        "0:71PROTOCOL_TCP",
                        "53:53PROTOCOL_TCP",
                        "53:54PROTOCOL_UDP",
                        "8080:80PROTOCOL_TCP");
    }
}
