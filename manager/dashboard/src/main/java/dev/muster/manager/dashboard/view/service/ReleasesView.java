package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.PageModel;
import java.util.List;

/** The tab with a service's revisions and its timeline. Pure. */
public record ReleasesView(ServiceHead head, List<RevisionView> revisions, Timeline timeline, Definition definition)
        implements ServiceTab {
    public static ReleasesView of(PageModel model, Service service) {
        return new ReleasesView(
                ServiceHead.of(model, service),
                RevisionView.of(model, service),
                Timeline.of(model, service),
                Definition.of(model.state(), service));
    }
}
