package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a later file, or a service that extends another, can switch off. */
class LaterFilesTest {

    private static final String SECRETS = "\nsecrets: {a: {external: true}, b: {external: true}}";

    private static String file(String lines) {
        return "services: {web: {image: nginx, " + lines + "}}" + SECRETS;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
        privileged: true, read_only: true, init: true, tty: true | privileged: false, read_only: false, init: false, tty: false
        user: app, command: [a], entrypoint: b | user: "", command: [], entrypoint: ""
        stop_grace_period: 5s | stop_grace_period: 0s
        deploy: {update_config: {delay: 5s}} | deploy: {update_config: {delay: 0s}}
        deploy: {placement: {max_replicas_per_node: 1}} | deploy: {placement: {max_replicas_per_node: 0}}
        environment: {A: b} | environment: {A: ""}
        extra_hosts: ["db:10.0.0.1"] | extra_hosts: {db: 10.0.0.2}
        healthcheck: {disable: true} | healthcheck: {disable: false, test: x}
        healthcheck: {disable: true} | healthcheck: {test: x}
        healthcheck: {test: x} | healthcheck: {disable: true}
        tmpfs: /run | tmpfs: "/run:size=1m"
        devices: ["/dev/a:/dev/x"] | devices: ["/dev/b:/dev/x:r"]
        security_opt: [seccomp=gone.json] | security_opt: ["seccomp:unconfined"]
        secrets: [{source: a, target: key}] | secrets: [{source: b, target: key}]
        dns: 1.1.1.1 | dns: 1.1.1.1
        """)
    void aLaterFileOverridesTheValuesOfAnEarlierOne(String earlier, String later) {
        var alone = Stacks.of(file(later)).web();
        assertThat(Stacks.of(file(earlier), file(later)).web()).isEqualTo(alone);
        assertThat(Stacks.of(file("extends: {file: base.yml, service: web}, " + later))
                        .file("/stack/base.yml", file(earlier))
                        .web())
                .isEqualTo(alone);
    }

    @Test
    void anEmptyListAddsNothingAndSaysSo() {
        var stack = Stacks.of(file("cap_add: [NET_ADMIN]"), file("cap_add: []"));
        assertThat(stack.web().getTask().getContainer().getCapabilityAddList()).containsExactly("CAP_NET_ADMIN");
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "f2.yml:1:41: cap_add is empty, so it keeps its value from f1.yml:1:41 (write !reset []"
                                + " to remove it)");
    }

    @Test
    void stockFilesKeepTheEarlierValueAndSaySo() {
        var stack = Stacks.of(file("read_only: true, tty: false"), file("read_only: false, tty: false"))
                .strict();
        assertThat(stack.web().getTask().getContainer().getReadOnly()).isTrue();
        assertThat(stack.parsed().warnings())
                .containsExactly("f2.yml:1:43: read_only is false, so it keeps its value from f1.yml:1:43");
    }
}
