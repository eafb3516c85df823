package dev.muster.manager.dashboard.view.settings;

import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.FILE;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.LINE;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.PASSWORD;

import dev.muster.api.Cluster;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.settings.SettingsForm.Entry;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The receivers of notifications, and the fields that add one. It has nothing of what their secrets hold. Pure.
 *
 * @param shown the fingerprint of the setting
 * @param key changes with each save
 */
public record ReceiversView(Status status, List<Row> rows, String shown, String key) {
    private static final Entry SECRET =
            new Entry("notify", "Name of the secret", LINE, "", "", "Optional; or the receiver to replace");

    public static final List<Entry> WEBHOOK =
            List.of(new Entry("url", "Webhook URL", PASSWORD, "", "", "https://…"), SECRET);

    public static final List<Entry> MAIL_SERVER =
            List.of(new Entry("server", "Mail server", LINE, "", "", "smtp.example.com, or with :PORT"));

    public static final List<Entry> MAIL = List.of(
            new Entry("user", "User name", LINE, "", "", "Empty if the server needs no login"),
            new Entry("password", "Password", PASSWORD, "", "", ""),
            new Entry("from", "Sender", LINE, "", "", "muster@example.com"),
            new Entry("to", "Recipients", LINE, "", "", "ops@example.com, ann@example.com"),
            SECRET,
            new Entry("root", "Root certificate of the mail server", FILE, "", "", "Only for a private CA"));

    /** One receiver. {@code others}: the setting without it. */
    public record Row(String name, Status status, String others) {}

    static ReceiversView of(PageModel model, Cluster cluster) {
        var names = ClusterSettings.receivers(cluster.getSpec());
        var rows = names.stream()
                .map(name -> new Row(
                        name,
                        status(model, cluster, name),
                        names.stream().filter(other -> !other.equals(name)).collect(Collectors.joining(","))))
                .toList();
        var failing = rows.stream()
                .filter(row -> row.status().mark().isTrouble())
                .map(Row::name)
                .toList();
        var status = new Status(Mark.OFF, "No receiver: nobody is told about problems");
        if (!failing.isEmpty()) {
            status = new Status(Mark.WARN, "Not delivered to " + Words.list(failing));
        } else if (!names.isEmpty()) {
            boolean sending = cluster.getNotifications().getQueueCount() > 0;
            status = new Status(
                    sending ? Mark.RUN : Mark.OK, (sending ? "Being sent to " : "Sent to ") + Words.list(names));
        }
        var form = SpecForms.receivers(cluster.getSpec());
        return new ReceiversView(status, rows, form.fingerprint(), form.key(model.state(), names));
    }

    private static Status status(PageModel model, Cluster cluster, String name) {
        var progress = NotificationQueue.progress(cluster.getNotifications(), name);
        int count = NotificationQueue.waiting(cluster.getNotifications(), name).size();
        var waiting = count == 0 ? "Nothing is waiting" : Words.count(count, "message is", "messages are") + " waiting";
        return progress.getError().isEmpty()
                ? new Status(count == 0 ? Mark.OK : Mark.RUN, waiting)
                : new Status(
                        Mark.WARN,
                        "Failing for " + model.age(progress.getFailingSince()).text() + ": " + progress.getError()
                                + ". " + waiting + ".");
    }
}
