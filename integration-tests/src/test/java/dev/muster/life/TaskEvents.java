package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Run;
import dev.muster.life.Census.Container;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The events that end one task.
 *
 * @param touched gets the service
 * @param settled whether the cluster was at rest before
 */
record TaskEvents(Life life, Set<Service> touched, RandomGenerator random, boolean settled) {
    void signal(Service service, String signal) {
        touched.add(service);
        var running = life.census().of(service);
        if (!running.isEmpty()) {
            var container = running.get(random.nextInt(running.size()));
            life.note("    SIG" + signal + " to " + container);
            // USR1 ends the probe with an error, but not nginx. An earlier event may have ended the process already.
            String sent = service == Service.PLAIN && signal.equals("USR1") ? "TERM" : signal;
            Run.command(Duration.ofSeconds(30), List.of("kill", "-" + sent, "" + container.pid()));
            awaitEnd(container);
        }
    }

    void makeUnhealthy() {
        touched.add(Service.WEB);
        var running = life.census().of(Service.WEB);
        if (!running.isEmpty()) {
            var container = running.get(random.nextInt(running.size()));
            life.note("    the health check of " + container + " fails");
            Run.command(Duration.ofSeconds(30), List.of("touch", "" + container.file("/tmp/unhealthy")));
            awaitEnd(container);
        }
    }

    /** A process that is still starting may miss a signal, so only a settled one must end. */
    private void awaitEnd(Container container) {
        if (settled) {
            life.await(() -> assertThat(life.census().containers()).doesNotContain(container));
        }
    }
}
