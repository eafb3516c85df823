package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Habits of Compose users: accepted where the meaning is clear, otherwise answered with a hint on what to write
 * instead.
 */
class ComposeHabitsTest {

    @Test
    void sectionsWithNothingButCommentsAreNotThere() {
        String file = """
            services:
              web:
                image: nginx
                environment:
                  # A: b
                ports:
                volumes:
                  # - a:/a
                deploy:
                  placement:
                    constraints:
                      # - node.role==manager
                  resources:
                healthcheck:
            volumes:
            """;
        assertThat(Stacks.of(file).web())
                .isEqualTo(Stacks.of("services: {web: {image: nginx, deploy: {placement: {}}}}")
                        .web());
        assertThat(Stacks.of(file).config()).doesNotContain("null");
    }

    @Test
    void numbersAreTextsWhereTextsAreWanted() {
        var web = Stacks.service("""
            user: 0123, command: [sleep, 1_000], environment: {DEBUG: true, N: 1},
            deploy: {resources: {limits: {cpus: 0.5, memory: 5242880}}}\
            """).web();
        assertThat(web.getTask().getContainer().getUser()).isEqualTo("0123");
        assertThat(web.getTask().getContainer().getArgsList()).containsExactly("sleep", "1_000");
        assertThat(web.getTask().getContainer().getEnvList()).containsExactly("DEBUG=true", "N=1");
        assertThat(web.getTask().getResources().getLimits().getNanoCpus()).isEqualTo(500_000_000);
        assertThat(web.getTask().getResources().getLimits().getMemoryBytes()).isEqualTo(5 << 20);
        assertThat(Stacks.of("version: 3.10\nservices: {}").config()).startsWith("version: \"3.10\"");
    }

    @Test
    void aNameIsTakenAndSaidToHaveNoEffect() {
        assertThat(Stacks.of("name: s\nservices: {}").parsed().warnings()).isEmpty();
        assertThat(Stacks.of("name: shop\nservices: {}").parsed().warnings())
                .containsExactly("f1.yml:1:7: the name shop has no effect: the stack is deployed as s");
        assertThat(Stacks.of("name: shop\nservices: {}").config()).doesNotContain("shop");
    }

    @Test
    void anEnvFileMayBeOptional() {
        var stack = Stacks.service("env_file: [{path: a.env, format: raw}, {path: gone.env, required: false}]")
                .file("/stack/a.env", "A=1\n");
        assertThat(stack.web().getTask().getContainer().getEnvList()).containsExactly("A=1");
        assertThat(stack.config()).contains("    env_file:\n      - a.env\n").doesNotContain("gone");
        assertThat(Stacks.service("env_file: [{path: gone.env}]").problems())
                .isEqualTo("f1.yml:1:50: open /stack/gone.env: no such file or directory");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        runtime: nvidia          => nodes have one runtime for all containers: remove it
        models: [a]              => run the model as a service with its own image
        provider: {type: a}      => a stack needs an image: specify it with image:
        pre_start: [a]           => must be a mapping
        ports: [{target: 80, host_ip: localhost}] => specify one IPv4 address
        volumes: [data: /var/data] => write it without a space: data:/var/data
        volumes: ["C:\\\\data:/data"] => nodes run Linux: use a path such as /srv/data
        deploy: {resources: {limits: {memory: 128Mi}}} => write 128M
        ports: -"80"             => a space is missing after -
        image:busybox            => a space is missing after image:
        """)
    void saysWhatToDoInstead(String line, String hint) {
        assertThat(Stacks.service(line).problems()).contains(hint);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        services: {a: image:busybox}    => a space is missing after image:
        """)
    void saysWhatToDoInsteadInOtherSections(String file, String hint) {
        assertThat(Stacks.of(file).problems()).contains(hint);
    }

    @Test
    void preferencesForAnythingButLabelsAreKeptAndWarnedOf() {
        var parsed = Stacks.service("deploy: {placement: {preferences: [{spread: node.id}, {spread: node.labels.a}]}}")
                .parsed();
        assertThat(parsed.specs().getServices(0).getTask().getPlacement().getSpreadList())
                .containsExactly("node.id", "node.labels.a");
        assertThat(parsed.warnings())
                .containsExactly("f1.yml:1:76: spread: node.id has no effect (expected node.labels.NAME; without a"
                        + " preference, tasks are spread over the nodes)");
    }

    /** With Docker such a service works, without a check. It does here too, and its author is told. */
    @Test
    void warnsOfAHealthCheckThatDoesNotSayHowToRunIt() {
        var parsed =
                Stacks.service("healthcheck: {test: [curl, -f, localhost]}").parsed();
        assertThat(parsed.warnings())
                .containsExactly("f1.yml:1:53: healthcheck.test has no effect: a list must begin with CMD, CMD-SHELL or"
                        + " NONE (write [\"CMD\", \"curl\", …])");
        for (String test : List.of("[CMD, x]", "[CMD-SHELL, x]", "[NONE]", "x")) {
            assertThat(Stacks.service("healthcheck: {test: " + test + "}")
                            .parsed()
                            .warnings())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "600, 01130",
        "400, 0620",
        "644, 01204",
        "500, 0764",
        "1777, 03361",
        "0600,",
        "'\"600\"',",
        "420,",
        "256,",
        "288,",
        "1023,"
    })
    void warnsOfAModeWithoutItsZero(String written, @Nullable String read) {
        String file = "services: {a: {image: x, secrets: [{source: s, mode: M}], volumes: [{type: tmpfs, target: /t,"
                + " tmpfs: {mode: M}}]}}\nsecrets: {s: {external: true}}";
        assertThat(Stacks.of(file.replace("M", written)).parsed().warnings())
                .hasSize(read == null ? 0 : 2)
                .allMatch(warning -> warning.endsWith("which makes it " + read + " (write 0" + written + ")"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
        environment: [A=1, A=2, A=1] | environment: [A=1]
        ports: ["80:80", "80:80", "80:80/tcp", {published: 80, target: 80}] | ports: ["80:80"]
        volumes: [/a:/a, /a:/a], cap_add: [KILL, KILL] | volumes: [/a:/a], cap_add: [KILL]
        volumes: [{type: tmpfs, target: /t, tmpfs: {mode: "1777"}}] | volumes: [{type: tmpfs, target: /t, tmpfs: {mode: 01777}}]
        entrypoint: [], command: sh | entrypoint: [""], command: sh
        """)
    void meansTheSame(String habit, String plain) {
        assertThat(Stacks.service(habit).web()).isEqualTo(Stacks.service(plain).web());
    }
}
