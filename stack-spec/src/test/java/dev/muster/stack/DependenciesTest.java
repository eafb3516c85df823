package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What services wait for. */
class DependenciesTest {

    private static Dependency.Builder on(String service) {
        return Dependency.newBuilder().setService("s_" + service);
    }

    private static List<Dependency> of(Stacks stack, String service) {
        return stack.specs().getServicesList().stream()
                .filter(spec -> spec.getAnnotations().getName().equals("s_" + service))
                .findFirst()
                .map(ServiceSpec::getDependenciesList)
                .orElseThrow();
    }

    @Test
    void servicesWaitForConditions() {
        var stack = Stacks.of("""
            services:
              web:
                image: nginx
                depends_on:
                  db: {condition: service_healthy, restart: true}
                  migration: {condition: service_completed_successfully}
                  cache: {condition: service_started, required: false}
                  queue:
              db: {image: x}
              migration: {image: x}
              cache: {image: x}
              queue: {image: x}
            """);
        assertThat(of(stack, "web"))
                .containsExactly(
                        on("cache").setOptional(true).setUnlessFailed(true).build(),
                        on("db").setCondition(Dependency.Condition.HEALTHY)
                                .setRestart(true)
                                .build(),
                        on("migration")
                                .setCondition(Dependency.Condition.COMPLETED)
                                .build(),
                        on("queue").setOptional(true).setUnlessFailed(true).build());
        assertThat(stack.parsed().warnings()).isEmpty();
        assertThat(stack.config()).contains("""
                  queue:
                    condition: service_started
                    required: false
            """);
    }

    /** Stock stack files may have any names, since they have no effect there. */
    @Test
    void namesKeepNoServiceBack() {
        var stack = Stacks.of("""
            services:
              a: {image: x, depends_on: [b, gone]}
              b: {image: x, depends_on: [c]}
              c: {image: x, depends_on: [a, c]}
            """);
        assertThat(of(stack, "a")).containsExactly(on("b").setOptional(true).build());
        assertThat(of(stack, "b")).containsExactly(on("c").setOptional(true).build());
        assertThat(of(stack, "c")).isEmpty();
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "f1.yml:2:33: service a does not wait for gone, which is not in the stack",
                        "service c does not wait for a, because that would form a cycle: see depends_on",
                        "service c does not wait for c, because that would form a cycle: see depends_on");
        assertThat(stack.config()).contains("    depends_on:\n      - b\n      - gone\n");
    }

    @Test
    void aServiceThatOthersWaitToCompleteIsStartedAgainOnlyIfItFails() {
        String waits = "web: {image: x, depends_on: {job: {condition: service_completed_successfully}}}";
        assertThat(Stacks.of("services: {job: {image: x}, " + waits + "}")
                        .web()
                        .getTask()
                        .getRestart())
                .isEqualTo(RestartPolicy.newBuilder()
                        .setCondition(RestartPolicy.Condition.ON_FAILURE)
                        .build());
        assertThat(Stacks.of("services: {job: {image: x, restart: 'no'}, " + waits + "}")
                        .web()
                        .getTask()
                        .getRestart()
                        .getCondition())
                .isEqualTo(RestartPolicy.Condition.NONE);
    }

    @Test
    void manyServicesInAChainAreNoTrouble() {
        StringBuilder file = new StringBuilder("services:\n");
        for (int i = 0; i < 5_000; i++) {
            file.append("  s")
                    .append(i)
                    .append(": {image: x, depends_on: [s")
                    .append((i + 1) % 5_000)
                    .append("]}\n");
        }
        assertThat(Stacks.of(file.toString()).parsed().warnings()).hasSize(1);
    }
}
