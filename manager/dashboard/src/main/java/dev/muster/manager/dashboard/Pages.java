package dev.muster.manager.dashboard;

import dev.muster.http.Exchange;
import dev.muster.http.Gzip;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.page.JtedocumentGenerated;
import dev.muster.manager.dashboard.page.JtehealthGenerated;
import dev.muster.manager.dashboard.page.JtelogsGenerated;
import dev.muster.manager.dashboard.page.JtenodeGenerated;
import dev.muster.manager.dashboard.page.JtenodesGenerated;
import dev.muster.manager.dashboard.page.JteshellGenerated;
import dev.muster.manager.dashboard.view.Frame;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.dashboard.view.HealthView;
import dev.muster.manager.dashboard.view.LogsView;
import dev.muster.manager.dashboard.view.NodeView;
import dev.muster.manager.dashboard.view.NodesView;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.rpc.UserRole;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;

/** Renders pages from this manager's state. Any thread. */
final class Pages {
    private static final String PREFIX = "/view/";

    private final PageCache cache;
    private final DashboardContext context;
    private final ServicePages services;

    Pages(PageCache cache, DashboardContext context) {
        this.cache = cache;
        this.context = context;
        this.services = new ServicePages(context);
    }

    /**
     * The document that holds every page.
     *
     * @param provider the display name of the identity provider; empty if there is none
     */
    static String document(Assets assets, String provider) {
        return write(out -> JtedocumentGenerated.render(
                out,
                null,
                provider,
                assets.address("muster.css"),
                assets.address("vendor/idiomorph.min.js"),
                assets.address("live.js"),
                assets.address("logs.js"),
                assets.address("forms.js"),
                assets.address("invited.js")));
    }

    /** The document for a shell, which has its own window. */
    static String shell(Assets assets) {
        return write(out ->
                JteshellGenerated.render(out, null, assets.address("vendor/xterm.css"), assets.address("shell.js")));
    }

    void send(Exchange exchange) throws IOException {
        String page = exchange.path().substring(PREFIX.length());
        PageRequest visit = PageRequest.of(exchange, page);
        String html = cache.page(visit.toString(), model -> page(model, visit));
        // An unchanged page is not sent again. The clock in the frame does not count as a change.
        String tag = "\"" + Hashes.of(html.replaceFirst("<time [^>]*>[^<]*</time> <span>UTC", "")) + "\"";
        exchange.responseHeader("ETag", tag)
                .responseHeader("Muster-User", exchange.caller().name());
        if (exchange.header("If-None-Match").filter(tag::equals).isPresent()) {
            exchange.respond(304);
        } else {
            Gzip.respond(exchange, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8));
        }
    }

    private String page(PageModel model, PageRequest visit) {
        Query query = new Query(visit.query());
        String name = visit.name();
        String filter = visit.filter();
        int number = visit.number();
        Freshness freshness = Freshness.of(model.state(), context.contact().get(), model.now());
        Function<Summary, Frame> frame =
                summary -> Frame.of(model, visit.page(), context.host(), visit.role(), summary, freshness);
        return switch (visit.page()) {
            case "" -> services.overview(model, query, frame);
            case "services" -> services.services(model, name, query, frame);
            case "stacks" -> services.stacks(model, name, visit.role(), query, frame);
            case "deploy" -> services.deploy(model, name, visit.role(), frame);
            case "nodes" ->
                name.isEmpty()
                        ? nodes(NodesView.of(model, filter, number), frame)
                        : NodeView.of(model, name, visit.role() == UserRole.ADMIN)
                                .map(view -> write(
                                        out -> JtenodeGenerated.render(out, null, frame.apply(view.summary()), view)))
                                .orElseThrow(() -> new HttpFailure(404, "There is no node " + name));
            case "health" -> {
                HealthView view = HealthView.of(model, freshness);
                yield write(out -> JtehealthGenerated.render(out, null, frame.apply(view.summary()), view));
            }
            case "logs" -> {
                LogsView view = LogsView.of(
                        model,
                        visit.logs(),
                        !visit.text("wrap").equals("off"),
                        !visit.text("times").equals("off"));
                yield write(out -> JtelogsGenerated.render(out, null, frame.apply(view.summary()), view));
            }
            default ->
                ObjectPages.page(model, visit, frame)
                        .orElseThrow(() -> new HttpFailure(404, "There is no page /" + visit.path()));
        };
    }

    private static String nodes(NodesView view, Function<Summary, Frame> frame) {
        return write(out -> JtenodesGenerated.render(out, null, frame.apply(view.summary()), view));
    }

    /** A part of a page. */
    static String write(Consumer<OwaspHtmlTemplateOutput> template) {
        StringOutput text = new StringOutput();
        template.accept(new OwaspHtmlTemplateOutput(text));
        return text.toString();
    }
}
