package dev.muster.manager.dashboard.view.service;

import dev.muster.api.ReleaseText;
import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.manager.control.service.ServiceHistory;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Map;

/**
 * A revision of a service. Pure.
 *
 * @param by the user who created it; empty if not known
 * @param fields the fields that differ from the revision that it replaced; empty if that is not kept
 * @param back the form fields that roll back to it
 */
public record RevisionView(
        long number,
        boolean current,
        Age made,
        String by,
        String rejection,
        List<PlanView.Field> fields,
        Map<String, String> back) {
    private static final int MAX = 10;

    /** Newest first. Values that may be passwords are left out. */
    static List<RevisionView> of(PageModel model, Service service) {
        return ServiceHistory.of(model.state(), service, false).stream()
                .limit(MAX)
                .map(version -> of(model, service, version))
                .toList();
    }

    private static PlanView.Field shortened(PlanView.Field field) {
        return new PlanView.Field(
                field.name(), Words.shortDuration(field.before()), Words.shortDuration(field.after()));
    }

    private static RevisionView of(PageModel model, Service service, ServiceVersion version) {

        return new RevisionView(
                version.getRevision(),
                version.getCurrent(),
                model.age(version.getCreatedAt()),
                version.getActor().getName(),
                ReleaseText.rejection(version),
                version.getChangesList().stream()
                        .map(PlanView::field)
                        .map(RevisionView::shortened)
                        .toList(),
                FormFields.with(ServiceView.fields(service), "revision", Long.toString(version.getRevision())));
    }
}
