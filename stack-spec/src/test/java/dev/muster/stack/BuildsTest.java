package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.image.ImageReference;
import dev.muster.stack.convert.Builds;
import dev.muster.stack.convert.ImageBuild;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildsTest {

    @Test
    void mergesAllKeysAndKeepsTheBuildsSecretsFromTheCluster() {
        var parsed = Stacks.of("""
            services:
              web:
                secrets: [both]
                build: {context: app, args: [A=1, B, UNSET], secrets: [both], ssh: [default, git=key], tags: [x]}
            secrets: {both: {file: both.txt}, token: {environment: TOKEN}}
            """, """
            services:
              web:
                build:
                  dockerfile: ../D
                  args: {A: 2}
                  labels: [l=m]
                  secrets: [{source: token, target: npm}]
                  target: prod
                  no_cache: true
                  pull: ${PULL:-true}
                  platforms: [linux/arm64]
            """)
                .with("B", "b")
                .with("TOKEN", "t")
                .file("/stack/both.txt", "x")
                .parsed();
        var read = parsed.builds().read();
        var entry = read.entries().getFirst();

        assertThat(read.problems()).isEmpty();
        assertThat(read.warnings()).singleElement().asString().endsWith("build.tags has no effect");
        assertThat(entry.image()).isEqualTo("s_web:latest");
        assertThat(entry.platforms()).containsExactly("linux/arm64");
        assertThat(entry.build().context()).isEqualTo("/stack/app");
        assertThat(entry.build().dockerfile()).isEqualTo("/stack/D");
        assertThat(entry.build().secrets()).isEqualTo(Map.of("npm", "t"));
        assertThat(entry.build().options())
                .map(ImageBuild.Option::word)
                .containsExactly(
                        "--build-arg=A=2",
                        "--build-arg=B=b",
                        "--label=l=m",
                        "--target=prod",
                        "--no-cache=true",
                        "--pull=true",
                        "--ssh=default",
                        "--ssh=git=/stack/key",
                        "--secret=id=both,src=/stack/both.txt");
        assertThat(parsed.specs().getSecretsList())
                .map(secret -> secret.getAnnotations().getName())
                .containsExactly("s_both");
        assertThat(parsed.set()).doesNotContain("TOKEN");
    }

    @Test
    void aContextIsRelativeToTheFileThatNamesIt() {
        var stack = Stacks.of("""
            include: [in/c.yml, in/c.yml]
            services:
              a: {extends: {file: ex/c.yml, service: base}}
              b: {build: "https://git.example.com/b.git#main"}
            """)
                .file("/stack/ex/c.yml", "services: {base: {build: src}}")
                .file("/stack/in/c.yml", "services: {c: {build: {target: t}}}");
        assertThat(stack.parsed().builds().read().entries())
                .map(entry -> entry.build().context())
                .containsExactly("/stack/ex/src", "https://git.example.com/b.git#main", "/stack/in");
    }

    @Test
    void madeUpNamesAreValidAndDistinct() {
        var stack = Stacks.of("services: {web: {build: .}, Web: {build: .}, a-_b: {build: .}, a_-b: {build: .}}");
        assertThat(stack.parsed().builds().read().entries())
                .map(Builds.Entry::image)
                .hasSize(4)
                .doesNotHaveDuplicates()
                .allMatch(name -> ImageReference.find(name).isPresent());
    }

    @Test
    void mistakesCountOnlyForABuild() {
        var parsed = Stacks.of("""
            services:
              a: {image: x, build: {dockerfile: D, dockerfile_inline: FROM x, pull: 3, platforms: a, secrets: [s]}}
              b: {image: x, build: .}
            """).parsed();
        assertThat(parsed.warnings()).isEmpty();
        assertThat(parsed.builds().read().problems().toString())
                .contains(
                        "cannot be combined with build.dockerfile",
                        "pull must be true or false",
                        "platforms must be a list",
                        "cannot read the secret \"s\"",
                        "s_a and s_b build x:latest in different ways");
    }

    @Test
    void passesOnFurtherContextsAndTheSettingsOfSteps() {
        var stack =
                Stacks.of("""
            services:
              base: {build: base}
              web:
                extends: {file: ex/c.yml, service: web}
                build:
                  additional_contexts: {nginx: ./nginx, base: "service:base", tools: "docker-image://busybox"}
                  extra_hosts: ["db=[::1]", "cache:192.0.2.1"]
                  shm_size: 1gb
                  ulimits: {nproc: 50, nofile: {soft: 1, hard: 2}}
            """).file("/stack/ex/c.yml", "services: {web: {build: {additional_contexts: [lib=lib]}}}");

        var read = stack.parsed().builds().read();

        assertThat(read.problems()).isEmpty();
        assertThat(read.warnings()).isEmpty();
        assertThat(read.entries().getLast().build().options())
                .map(ImageBuild.Option::word)
                .containsExactly(
                        "--build-context=base=docker-image://s_base",
                        "--build-context=lib=/stack/ex/lib",
                        "--build-context=nginx=/stack/nginx",
                        "--build-context=tools=docker-image://busybox",
                        "--add-host=db:::1",
                        "--add-host=cache:192.0.2.1",
                        "--shm-size=1073741824",
                        "--ulimit=nofile=1:2",
                        "--ulimit=nproc=50:50");
    }

    @Test
    void refusesWhatWouldGiveAnotherImage() {
        var stack = Stacks.of("""
            services:
              a: {build: {targt: t, no_cache_filter: [x], additional_contexts: [none, "b=service:c"], ulimits: {x: y}}}
              b: {build: {additional_contexts: [[x]], ulimits: 1, shm_size: much}}
            """);

        assertThat(stack.parsed().builds().read().problems().toString())
                .contains(
                        "did you mean target?",
                        "build.no_cache_filter is not supported",
                        "the context none needs",
                        "needs a service c that has build",
                        "ulimits.x must be a number",
                        "additional_contexts must be a mapping",
                        "ulimits must be a mapping",
                        "build.shm_size");
    }
}
