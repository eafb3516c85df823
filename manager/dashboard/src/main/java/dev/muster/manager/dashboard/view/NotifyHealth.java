package dev.muster.manager.dashboard.view;

import dev.muster.api.Cluster;
import dev.muster.manager.notify.NotificationQueue;
import java.util.List;

/** The problem of a receiver of notifications that fails. Pure. */
final class NotifyHealth {
    private NotifyHealth() {}

    /** At most one. */
    static List<Problem> problems(PageModel model) {
        var cluster = model.state().cluster().orElse(Cluster.getDefaultInstance());
        return NotificationQueue.warning(cluster).stream()
                .map(warning -> new Problem(
                        model.age(cluster.getNotifications().getFailingSince()),
                        Mark.WARN,
                        "The receiver of notifications",
                        "/health",
                        "fails",
                        Words.sentence(warning),
                        List.of(),
                        ""))
                .toList();
    }
}
