package dev.muster.manager.dashboard.view.settings;

import dev.muster.api.AcmeSettings;
import dev.muster.api.HostCertificate;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;

/**
 * The certificates that the cluster orders or signs for routes, the failing ones first. Pure.
 *
 * @param more the number of those that are not listed
 */
public record CertificatesView(Status status, List<Row> rows, int more) {
    private static final int MAX_ROWS = 20;

    /** One certificate. {@code next} is when it is renewed or tried again, and empty if that is not planned. */
    public record Row(String host, String issuer, Status status, String problem, String next) {}

    static CertificatesView of(PageModel model, AcmeSettings acme) {
        var all = model.state().certificates().values().stream()
                .filter(certificate -> !certificate.hasUnusedSince())
                .map(certificate -> row(model, certificate))
                .sorted(Comparator.comparing((Row row) -> row.status().mark() != Mark.BAD)
                        .thenComparing(row -> row.status().mark() == Mark.OK)
                        .thenComparing(Row::host))
                .toList();
        var shown = all.stream().limit(MAX_ROWS).toList();
        return new CertificatesView(status(all, acme), shown, all.size() - shown.size());
    }

    public static String authority(AcmeSettings acme) {
        return acme.getUrl().isEmpty() ? "Let's Encrypt" : acme.getUrl();
    }

    private static Status status(List<Row> all, AcmeSettings acme) {
        var source = acme.getEmail().isEmpty() ? "ACME is off" : "From " + authority(acme) + ", as " + acme.getEmail();
        if (all.isEmpty()) {
            return new Status(
                    acme.getEmail().isEmpty() ? Mark.OFF : Mark.NEUTRAL, source + " · no route needs one yet");
        }
        long fine = all.stream().filter(row -> row.status().mark() == Mark.OK).count();
        var failing = all.stream()
                .map(row -> row.status().mark())
                .filter(Mark::isTrouble)
                .toList();
        if (failing.isEmpty()) {
            return new Status(
                    fine == all.size() ? Mark.OK : Mark.RUN, fine + " of " + all.size() + " valid · " + source);
        }
        return new Status(
                failing.getFirst(),
                Words.count(failing.size(), "certificate needs", "certificates need") + " attention · " + source);
    }

    private static Row row(PageModel model, HostCertificate certificate) {
        var end = model.age(certificate.getExpiresAt());
        // The form below takes the place of the command.
        var problem = PageText.of(certificate.getProblem());
        Status status;
        if (certificate.getChainPem().isEmpty()) {
            status = problem.isEmpty() ? new Status(Mark.RUN, "is being issued") : new Status(Mark.BAD, "not issued");
        } else if (end.at().isAfter(model.now())) {
            status = new Status(problem.isEmpty() ? Mark.OK : Mark.WARN, "valid for " + end.ahead());
        } else {
            status = new Status(Mark.BAD, "expired " + end.text() + " ago");
        }
        var next = model.age(problem.isEmpty() ? certificate.getRenewAt() : certificate.getNextAttempt());
        return new Row(
                HostCertificates.host(certificate.getId()),
                certificate.getId().startsWith(HostCertificates.INTERNAL) ? "private CA" : "ACME",
                status,
                problem.isEmpty() ? "" : Words.sentence(problem),
                next.at().isAfter(model.now()) ? "in " + next.ahead() : "");
    }
}
