package dev.muster.manager.dashboard;

import dev.muster.api.Kind;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.Exchange;
import dev.muster.http.Gzip;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.page.JtedocumentGenerated;
import dev.muster.manager.dashboard.page.JtenextTimesGenerated;
import dev.muster.manager.dashboard.page.JtesearchResultsGenerated;
import dev.muster.manager.dashboard.page.JteshellGenerated;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.form.NextTimes;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.search.SearchView;
import dev.muster.manager.text.Age;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** The routes of the pages. A page is made from the caller's view of the cluster. Any thread. */
record Pages(PageCache cache, DashboardContext context, Function<Exchange, Reader> readers) {
    static final String PREFIX = "/view/";

    /** More parameters than any page uses. */
    private static final int MAX_PARAMETERS = 20;

    /** For callers who have no sessions. */
    Pages(PageCache cache, DashboardContext context) {
        this(cache, context, exchange -> new Reader(exchange.caller().name(), Optional.empty(), ""));
    }

    Router addTo(Router router) {
        Rule all = Rule.view(ObjectType.OBJECT);
        add(router, "", all, PageRenderer::overview);
        add(router, "services", all, PageRenderer::services);
        router.add("GET", PREFIX + "create", all, unnamed("services", PageRenderer::serviceForm));
        router.add("GET", PREFIX + "services/{name...}/change", all, named("services", PageRenderer::serviceForm));
        router.add("GET", PREFIX + "services/{name...}/settings", all, named("services", PageRenderer::serviceForm));
        router.add("GET", PREFIX + "services/{name...}/tasks", all, named("services", PageRenderer::serviceTasks));
        router.add("GET", PREFIX + "services/{name...}/logs", all, named("services", PageRenderer::serviceLogs));
        router.add(
                "GET", PREFIX + "services/{name...}/releases", all, named("services", PageRenderer::serviceReleases));
        add(router, "tasks", all, PageRenderer::task);
        add(router, "stacks", all, PageRenderer::stacks);
        add(router, "deploy", all, PageRenderer::deploy);
        add(router, "recipes", all, PageRenderer::recipes);
        add(router, "nodes", all, PageRenderer::nodes);
        add(router, "health", all, PageRenderer::health);
        add(router, "settings", all, PageRenderer::settings);
        add(router, "logs", all, PageRenderer::logs);
        add(router, "routes", all, PageRenderer::routes);
        add(router, "networks", all, PageRenderer::networks);
        add(router, "secrets", all, page -> page.payloads(Kind.KIND_SECRET));
        add(router, "configs", all, page -> page.payloads(Kind.KIND_CONFIG));
        add(router, "images", all, PageRenderer::images);
        add(router, "registries", all, PageRenderer::registries);
        add(router, "volumes", all, PageRenderer::volumes);
        router.add("GET", PREFIX + "volumes/{name...}/settings", all, named("volumes", PageRenderer::volumeSettings));
        Rule users = Rule.of(UserRole.ADMIN, "UsersView", ObjectType.OBJECT);
        router.add("GET", PREFIX + "account", all, exchange -> sendOwn(exchange, "account", "", PageRenderer::account))
                .add("GET", PREFIX + "users", users, exchange -> sendOwn(exchange, "users", "", PageRenderer::users))
                .add(
                        "GET",
                        PREFIX + "users/{name...}",
                        users,
                        exchange -> sendOwn(exchange, "users", exchange.pathParameter("name"), PageRenderer::users));
        add(router, "audit", ControlCalls.listAudit().rule().named("AuditView"), PageRenderer::audit);
        router.add("GET", PREFIX + "stacks/{name...}/deploy", all, named("stacks", PageRenderer::deploy));
        router.add("GET", "/search", all, this::search);
        router.add("GET", "/times", all, this::times);
        return router.add(
                "GET",
                PREFIX + "{page...}",
                all,
                exchange -> send(exchange, "unknown", "", "", _ -> {
                    throw new HttpFailure(404, "There is no page /" + exchange.pathParameter("page"));
                }));
    }

    private void add(Router router, String page, Rule rule, Function<PageRenderer, String> render) {
        router.add("GET", PREFIX + page, rule, unnamed(page, render));
        router.add("GET", PREFIX + page + "/{name...}", rule, named(page, render));
    }

    private Handler unnamed(String page, Function<PageRenderer, String> render) {
        return exchange -> send(exchange, page, "", "", render);
    }

    private Handler named(String page, Function<PageRenderer, String> render) {
        return exchange -> send(exchange, page, exchange.pathParameter("name"), "", render);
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
        return write(out -> JteshellGenerated.render(
                out,
                null,
                assets.address("muster.css"),
                assets.address("vendor/xterm.css"),
                assets.address("shell.js")));
    }

    private void search(Exchange exchange) throws IOException {
        String text = exchange.query("q").orElse("").strip();
        UserRole role = exchange.caller().role();
        respond(
                exchange,
                cache.page(
                        context.views().of(exchange.caller()),
                        "search " + role + " " + text,
                        model -> write(
                                out -> JtesearchResultsGenerated.render(out, null, SearchView.of(model, role, text)))));
    }

    private void times(Exchange exchange) throws IOException {
        var times = NextTimes.of(
                exchange.query("schedule").orElse(""),
                exchange.query("zone").orElse(""),
                context.clock().instant());
        respond(exchange, out -> JtenextTimesGenerated.render(out, null, times));
    }

    /** Sends a page that differs from session to session. */
    private void sendOwn(Exchange exchange, String page, String name, BiFunction<PageRenderer, Reader, String> render)
            throws IOException {
        Reader reader = readers.apply(exchange);
        send(exchange, page, name, reader.toString(), renderer -> render.apply(renderer, reader));
    }

    /** @param reader only requests with the same one share the page */
    private void send(Exchange exchange, String page, String name, String reader, Function<PageRenderer, String> render)
            throws IOException {
        var query = new TreeMap<String, String>();
        exchange.queryNames().stream()
                .limit(MAX_PARAMETERS)
                .forEach(parameter ->
                        query.put(parameter, exchange.query(parameter).orElse("")));
        var request = new PageRenderer.Request(
                page, name, exchange.caller().role(), new Query(query), LogSearch.of(exchange::queryAll));
        Views.View view = context.views().of(exchange.caller());
        String key = reader + " " + exchange.path() + " " + request;
        Function<PageModel, PageRenderer> renderer = model -> new PageRenderer(
                request,
                view,
                model,
                context.host(),
                Freshness.of(model.state(), context.contact().get(), model.now()));
        exchange.responseHeader("Muster-User", exchange.caller().name());
        String html;
        try {
            html = cache.page(view, key, renderer.andThen(render));
        } catch (HttpFailure failure) {
            if (failure.status() != 404) {
                throw failure;
            }
            html = cache.page(view, "missing " + key, renderer.andThen(missing -> missing.notFound(failure.text())));
            exchange.respond(404, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8));
            return;
        }
        // An unchanged page is not sent again. The clock in the frame does not count as a change.
        String tag = "\"" + Hashes.of(html.replaceFirst("<time [^>]*>[^<]*</time> <span>UTC", "")) + "\"";
        exchange.responseHeader("ETag", tag);
        if (exchange.header("If-None-Match").filter(tag::equals).isPresent()) {
            exchange.responseHeader(
                            "Muster-Time",
                            new Age(context.clock().instant(), context.clock().instant()).clock())
                    .respond(304);
        } else {
            respond(exchange, html);
        }
    }

    static void respond(Exchange exchange, Consumer<OwaspHtmlTemplateOutput> template) throws IOException {
        respond(exchange, write(template));
    }

    private static void respond(Exchange exchange, String html) throws IOException {
        Gzip.respond(exchange, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8));
    }

    /** A part of a page. */
    static String write(Consumer<OwaspHtmlTemplateOutput> template) {
        StringOutput text = new StringOutput();
        template.accept(new OwaspHtmlTemplateOutput(text));
        return text.toString();
    }
}
