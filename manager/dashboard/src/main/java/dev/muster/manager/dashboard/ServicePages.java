package dev.muster.manager.dashboard;

import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.page.JtedeployGenerated;
import dev.muster.manager.dashboard.page.JteoverviewGenerated;
import dev.muster.manager.dashboard.page.JteserviceGenerated;
import dev.muster.manager.dashboard.page.JteservicesGenerated;
import dev.muster.manager.dashboard.page.JtestackGenerated;
import dev.muster.manager.dashboard.page.JtestacksGenerated;
import dev.muster.manager.dashboard.view.DeployView;
import dev.muster.manager.dashboard.view.Frame;
import dev.muster.manager.dashboard.view.NotFoundText;
import dev.muster.manager.dashboard.view.Overview;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.ServiceView;
import dev.muster.manager.dashboard.view.ServicesView;
import dev.muster.manager.dashboard.view.StackView;
import dev.muster.manager.dashboard.view.StacksView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.rpc.UserRole;
import java.util.function.Function;

/** The overview, and the pages of services and stacks. Any thread. */
final class ServicePages {
    private static final String DEPLOY = "/deploy";

    private final DashboardContext context;

    ServicePages(DashboardContext context) {
        this.context = context;
    }

    String overview(PageModel model, Query query, Function<Summary, Frame> frame) {
        Overview view = Overview.of(model, query);
        return Pages.write(out -> JteoverviewGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    /** @param name a service's name, or empty for all services */
    String services(PageModel model, String name, Query query, Function<Summary, Frame> frame) {
        if (name.isEmpty()) {
            ServicesView view = ServicesView.of(model, query);
            return Pages.write(out -> JteservicesGenerated.render(out, null, frame.apply(view.summary()), view));
        }
        ServiceView view = ServiceView.of(model, name, tasks -> context.usage().history(tasks))
                .orElseThrow(() -> new HttpFailure(404, NotFoundText.service(model, name)));
        return Pages.write(out -> JteserviceGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    /** @param name a stack's name, {@code NAME/deploy} to change it, or empty for all stacks */
    String stacks(PageModel model, String name, UserRole role, Query query, Function<Summary, Frame> frame) {
        if (name.isEmpty()) {
            StacksView view = StacksView.of(model, query);
            return Pages.write(out -> JtestacksGenerated.render(out, null, frame.apply(view.summary()), view));
        }
        if (name.endsWith(DEPLOY)) {
            return deploy(model, name.substring(0, name.length() - DEPLOY.length()), role, frame);
        }
        StackView view = StackView.of(model, name, role.includes(UserRole.OPERATOR))
                .orElseThrow(() -> new HttpFailure(404, "There is no stack " + name));
        return Pages.write(out -> JtestackGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    /** @param stack empty for a new one */
    String deploy(PageModel model, String stack, UserRole role, Function<Summary, Frame> frame) {
        DeployView view = DeployView.of(model, stack, role.includes(UserRole.OPERATOR));
        return Pages.write(out -> JtedeployGenerated.render(out, null, frame.apply(view.summary()), view));
    }
}
