package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** The events of the {@link Ledger} in which its home is lost, and the database has to come back by itself. */
record FailoverEvents(Life life, RandomGenerator random) {
    private static final List<String> CUTS = List.of("partition", "mute", "deafen");

    /** Waits until a failover would work, and returns the home. Only a new service fails over twice in an hour. */
    int prepare() {
        if (life.failovers.hasFailedOverWithin(Failovers.PAUSE)) {
            life.ledgerEvents.deployAnew();
            life.settleLedger();
        }
        awaitStatus(life.ledger.service() + " would fail over to ");
        return life.ledger.home();
    }

    /** The database takes writes on its own host until it is frozen. */
    void isolate(int home, boolean withDaemon) {
        life.freezes.allow(home);
        life.failovers.hostIsLost(home);
        if (!withDaemon) {
            life.host("kill", home);
        }
        life.ledgerEvents.takeAway(CUTS.get(random.nextInt(CUTS.size())), home);
        life.await(() -> assertThat(life.freezes.isFrozen(home))
                .as("whether the task on node-%d is frozen", home)
                .isTrue());
    }

    /**
     * Waits until the database takes writes on another host.
     *
     * @param meanwhile what happens once the failover has begun. The home's return or a new service may end it
     */
    void awaitFailover(Runnable meanwhile) {
        int before = life.failovers.count();
        var service = life.reported().serviceId(life.ledger.service());
        life.await(() -> assertThat(status("muster volume status").lines())
                .as("the operations")
                .anyMatch(line -> line.contains("failover of ") && !line.matches(".* (done|failed).*")));
        meanwhile.run();
        if (life.model.off == Model.NO_HOST
                || !life.reported().serviceId(life.ledger.service()).equals(service)) {
            life.failovers.awaitOutcome();
            return;
        }
        life.await(() -> assertThat(life.failovers.read()).as("the failovers").isEqualTo(before + 1));
        life.settleLedger();
        life.note("    the database takes writes on node-" + life.ledger.home());
        life.type("muster status --dismiss " + life.ledger.service());
        assertThat(life.alerts.problems())
                .noneMatch(problem -> problem.path("Text").asText().contains("failed over from"));
    }

    /** The old data appears only after the node has been told to set it aside. */
    void returnWithLateDisk(int oldHome) {
        life.disks.detach(oldHome);
        life.ledgerEvents.bringBack();
        life.await(() -> assertThat(status("muster volume status")).doesNotContain("setting aside"));
        life.disks.mount(oldHome);
    }

    /** Makes sure that the next loss waits for an operator, and returns a part of the reason that is given beforehand. */
    String prevent() {
        var reason = "at most once an hour";
        // The hour must not end during the event.
        if (!life.failovers.hasFailedOverWithin(Failovers.PAUSE.dividedBy(2))) {
            life.ledger.allowLoss(Duration.ofSeconds(1));
            reason = "more would be lost than the 1 s";
        }
        awaitStatus(reason);
        return reason;
    }

    private void awaitStatus(String text) {
        life.await(() -> assertThat(status("muster backup status")).contains(text));
    }

    private String status(String command) {
        return life.cluster.type(life.model.manager(), command).out();
    }
}
