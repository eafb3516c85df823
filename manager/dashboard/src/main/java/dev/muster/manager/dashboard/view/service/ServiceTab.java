package dev.muster.manager.dashboard.view.service;

import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;

/** One of the pages of a service. */
public interface ServiceTab extends PageView {
    ServiceHead head();

    @Override
    default Summary summary() {
        return head().summary();
    }
}
