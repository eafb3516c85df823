package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Changes that take something away. Each begins with all hosts up, and leaves the model as it has found it. */
record Losses(Life life) {
    /** The warning outlives its leader, and ends with the next deploy. */
    void endBackupsUnseen() {
        var target = "/var/lib/postgresql";
        var update = life.type("docker service update -d --mount-add src=" + Ledger.VOLUME + ",dst=" + target + " "
                + life.ledger.service() + " 2>&1");
        assertThat(update.ok()).contains(Ledger.VOLUME + " is no longer backed up");
        life.ledgerEvents.takeAway("kill", life.reported().leader());
        life.ledgerEvents.bringBack();

        life.await(() -> assertThat(warnings())
                .containsExactlyInAnyOrder("is no longer backed up", "no longer has a standby copy"));
        life.await(() -> assertThat(life.alerts.losses()).isNotEmpty());

        life.ledger.deploy("").ok();
        assertThat(warnings()).isEmpty();
    }

    private List<String> warnings() {
        return life.alerts.problems().stream()
                .filter(problem -> problem.path("Topic").asText().equals("loss"))
                .map(problem -> problem.path("Text").asText())
                .toList();
    }

    /** The containers read the earlier value again, although the name means a newer one. */
    void goBackToSecret() {
        life.type("printf rejected >/run/token && muster secret update -q token /run/token")
                .ok();
        for (var service : List.of(Service.WEB, Service.DB)) {
            assertThat(life.type("muster service rollback -q " + service + " 2>&1")
                            .ok())
                    .containsPattern("returns to .* of secret token");
        }
        life.settle();
        life.type("printf " + life.model.secret + " >/run/token && muster secret update -q token /run/token")
                .ok();
    }
}
