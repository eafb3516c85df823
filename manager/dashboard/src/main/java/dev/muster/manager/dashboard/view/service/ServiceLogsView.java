package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.logs.LogsView;

/** The tab with a service's logs. Pure. */
public record ServiceLogsView(ServiceHead head, LogsView logs) implements ServiceTab {
    public static ServiceLogsView of(PageModel model, Service service, LogSearch search, Query options) {
        var head = ServiceHead.of(model, service);
        return new ServiceLogsView(head, LogsView.of(model, head.name(), search, options));
    }
}
