package dev.muster.manager.dashboard;

import dev.muster.api.Kind;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.page.JteauditGenerated;
import dev.muster.manager.dashboard.page.JtenetworkGenerated;
import dev.muster.manager.dashboard.page.JtenetworksGenerated;
import dev.muster.manager.dashboard.page.JtepayloadGenerated;
import dev.muster.manager.dashboard.page.JtepayloadsGenerated;
import dev.muster.manager.dashboard.page.JteuserGenerated;
import dev.muster.manager.dashboard.page.JteusersGenerated;
import dev.muster.manager.dashboard.page.JtevolumeGenerated;
import dev.muster.manager.dashboard.page.JtevolumesGenerated;
import dev.muster.manager.dashboard.view.AuditView;
import dev.muster.manager.dashboard.view.Frame;
import dev.muster.manager.dashboard.view.NetworkView;
import dev.muster.manager.dashboard.view.NetworksView;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PayloadView;
import dev.muster.manager.dashboard.view.PayloadsView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UserView;
import dev.muster.manager.dashboard.view.UsersView;
import dev.muster.manager.dashboard.view.VolumeView;
import dev.muster.manager.dashboard.view.VolumesView;
import dev.muster.rpc.UserRole;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The pages for objects that services use, and for users. */
final class ObjectPages {
    private final PageModel model;
    private final PageRequest visit;
    private final Function<Summary, Frame> frame;

    private ObjectPages(PageModel model, PageRequest visit, Function<Summary, Frame> frame) {
        this.model = model;
        this.visit = visit;
        this.frame = frame;
    }

    /** Empty if the address is not one of these pages. */
    static Optional<String> page(PageModel model, PageRequest visit, Function<Summary, Frame> frame) {
        var pages = new ObjectPages(model, visit, frame);
        boolean one = !visit.name().isEmpty();
        return switch (visit.page()) {
            case "networks" -> Optional.of(one ? pages.network() : pages.networks());
            case "secrets" -> Optional.of(pages.payloads(Kind.KIND_SECRET, one));
            case "configs" -> Optional.of(pages.payloads(Kind.KIND_CONFIG, one));
            case "volumes" -> Optional.of(one ? pages.volume() : pages.volumes());
            case "users" -> Optional.of(pages.ofAdmins(one ? pages::user : pages::users));
            case "audit" -> Optional.of(pages.ofAdmins(pages::audit));
            default -> Optional.empty();
        };
    }

    private HttpFailure missing(String what) {
        return new HttpFailure(404, "There is no " + what + " " + visit.name());
    }

    /** Checks the role again: the routes are already admin-only, but an address can be written in more than one way. */
    private String ofAdmins(Supplier<String> page) {
        if (visit.role() != UserRole.ADMIN) {
            throw new HttpFailure(403, "This page needs the role admin");
        }
        return page.get();
    }

    private String networks() {
        var view = NetworksView.of(model.state(), visit.filter(), visit.number());
        return Pages.write(out -> JtenetworksGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String network() {
        var view = NetworkView.of(model, visit.name()).orElseThrow(() -> missing("network"));
        return Pages.write(out -> JtenetworkGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String payloads(Kind kind, boolean one) {
        if (one) {
            var view = PayloadView.of(model, kind, visit.name())
                    .orElseThrow(() -> missing(kind == Kind.KIND_SECRET ? "secret" : "config"));
            return Pages.write(out -> JtepayloadGenerated.render(out, null, frame.apply(view.summary()), view));
        }
        var view = PayloadsView.of(model, kind, visit.filter(), visit.number());
        return Pages.write(out -> JtepayloadsGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String volumes() {
        var view = VolumesView.of(model.state(), visit.filter(), visit.number());
        return Pages.write(out -> JtevolumesGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String volume() {
        var view = VolumeView.of(model.state(), visit.name()).orElseThrow(() -> missing("volume"));
        return Pages.write(out -> JtevolumeGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String users() {
        var view = UsersView.of(model, visit.filter(), visit.number());
        return Pages.write(out -> JteusersGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String user() {
        var view = UserView.of(model, visit.name()).orElseThrow(() -> missing("user"));
        return Pages.write(out -> JteuserGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    private String audit() {
        var view = AuditView.of(model, visit.query(), visit.number());
        return Pages.write(out -> JteauditGenerated.render(out, null, frame.apply(view.summary()), view));
    }
}
