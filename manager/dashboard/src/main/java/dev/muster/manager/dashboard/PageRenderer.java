package dev.muster.manager.dashboard;

import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.page.JteaccountGenerated;
import dev.muster.manager.dashboard.page.JteauditGenerated;
import dev.muster.manager.dashboard.page.JtedeployGenerated;
import dev.muster.manager.dashboard.page.JtehealthGenerated;
import dev.muster.manager.dashboard.page.JteimagesGenerated;
import dev.muster.manager.dashboard.page.JtelogsGenerated;
import dev.muster.manager.dashboard.page.JtenetworkGenerated;
import dev.muster.manager.dashboard.page.JtenetworksGenerated;
import dev.muster.manager.dashboard.page.JtenodeGenerated;
import dev.muster.manager.dashboard.page.JtenodesGenerated;
import dev.muster.manager.dashboard.page.JtenotFoundGenerated;
import dev.muster.manager.dashboard.page.JteoverviewGenerated;
import dev.muster.manager.dashboard.page.JtepayloadGenerated;
import dev.muster.manager.dashboard.page.JtepayloadsGenerated;
import dev.muster.manager.dashboard.page.JterecipeGenerated;
import dev.muster.manager.dashboard.page.JterecipesGenerated;
import dev.muster.manager.dashboard.page.JteregistriesGenerated;
import dev.muster.manager.dashboard.page.JteroutesGenerated;
import dev.muster.manager.dashboard.page.JteserviceFormGenerated;
import dev.muster.manager.dashboard.page.JteserviceGenerated;
import dev.muster.manager.dashboard.page.JteserviceLogsGenerated;
import dev.muster.manager.dashboard.page.JteserviceReleasesGenerated;
import dev.muster.manager.dashboard.page.JteserviceTasksGenerated;
import dev.muster.manager.dashboard.page.JteservicesGenerated;
import dev.muster.manager.dashboard.page.JtesettingsGenerated;
import dev.muster.manager.dashboard.page.JtestackGenerated;
import dev.muster.manager.dashboard.page.JtestacksGenerated;
import dev.muster.manager.dashboard.page.JtetaskFilesGenerated;
import dev.muster.manager.dashboard.page.JtetaskGenerated;
import dev.muster.manager.dashboard.page.JtetaskMissingGenerated;
import dev.muster.manager.dashboard.page.JteuserGenerated;
import dev.muster.manager.dashboard.page.JteusersGenerated;
import dev.muster.manager.dashboard.page.JtevolumeGenerated;
import dev.muster.manager.dashboard.page.JtevolumeSettingsGenerated;
import dev.muster.manager.dashboard.page.JtevolumesGenerated;
import dev.muster.manager.dashboard.session.Reader;
import dev.muster.manager.dashboard.view.Frame;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.dashboard.view.NotFoundView;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.chart.ChartPanel;
import dev.muster.manager.dashboard.view.chart.ServiceCharts;
import dev.muster.manager.dashboard.view.chart.Sparkline;
import dev.muster.manager.dashboard.view.chart.UsageCharts;
import dev.muster.manager.dashboard.view.cluster.HealthView;
import dev.muster.manager.dashboard.view.cluster.Overview;
import dev.muster.manager.dashboard.view.deploy.DeployView;
import dev.muster.manager.dashboard.view.image.ImagesView;
import dev.muster.manager.dashboard.view.image.RegistriesView;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.logs.LogsView;
import dev.muster.manager.dashboard.view.network.NetworkView;
import dev.muster.manager.dashboard.view.network.NetworksView;
import dev.muster.manager.dashboard.view.network.RoutesView;
import dev.muster.manager.dashboard.view.node.NodeView;
import dev.muster.manager.dashboard.view.node.NodesView;
import dev.muster.manager.dashboard.view.payload.PayloadView;
import dev.muster.manager.dashboard.view.payload.PayloadsView;
import dev.muster.manager.dashboard.view.recipe.Recipe;
import dev.muster.manager.dashboard.view.recipe.RecipeView;
import dev.muster.manager.dashboard.view.service.CanaryComparison;
import dev.muster.manager.dashboard.view.service.ReleasesView;
import dev.muster.manager.dashboard.view.service.ServiceFormView;
import dev.muster.manager.dashboard.view.service.ServiceLogsView;
import dev.muster.manager.dashboard.view.service.ServiceTasksView;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.dashboard.view.service.ServicesView;
import dev.muster.manager.dashboard.view.settings.SettingsView;
import dev.muster.manager.dashboard.view.stack.Address;
import dev.muster.manager.dashboard.view.stack.StackView;
import dev.muster.manager.dashboard.view.stack.StacksView;
import dev.muster.manager.dashboard.view.task.MissingTaskView;
import dev.muster.manager.dashboard.view.task.TaskFilesView;
import dev.muster.manager.dashboard.view.task.TaskView;
import dev.muster.manager.dashboard.view.user.AccountView;
import dev.muster.manager.dashboard.view.user.AuditView;
import dev.muster.manager.dashboard.view.user.UserView;
import dev.muster.manager.dashboard.view.user.UsersView;
import dev.muster.manager.dashboard.view.volume.VolumeSettingsView;
import dev.muster.manager.dashboard.view.volume.VolumeView;
import dev.muster.manager.dashboard.view.volume.VolumesView;
import dev.muster.manager.node.usage.ServiceUsage;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.rpc.UserRole;
import gg.jte.html.HtmlInterceptor;
import gg.jte.html.HtmlTemplateOutput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the page that one request asks for. A page with a list shows one object if the request names one. */
record PageRenderer(Request request, Views.View cluster, PageModel model, String host, Freshness freshness) {
    /**
     * The inputs of a page other than the cluster.
     *
     * @param page the first part of the path
     * @param name the name of the page's object; empty if the page is not about one object
     * @param logs the query parameters of the logs page, where a name may occur several times
     */
    record Request(String page, String name, UserRole role, Query query, LogSearch logs) {}

    @FunctionalInterface
    private interface Template<V> {
        void render(HtmlTemplateOutput out, @Nullable HtmlInterceptor interceptor, Frame frame, V view);
    }

    String overview() {
        var traffic = ServiceCharts.ofAllRoutes(model, request.query(), this::history);
        return render(
                (out, html, frame, view) -> JteoverviewGenerated.render(out, html, frame, view, traffic),
                Overview.of(model, request.query()));
    }

    String services() {
        return isList()
                ? render(JteservicesGenerated::render, ServicesView.of(model, request.query()))
                : serviceOverview(service());
    }

    private String serviceOverview(Service service) {
        var usage = history(service.getId());
        var charts = ServiceCharts.of(model, service, request.query(), usage);
        var canary = CanaryComparison.of(model, service, usage);
        return render(
                (out, html, frame, view) -> JteserviceGenerated.render(out, html, frame, view, charts, canary),
                ServiceView.of(model, service));
    }

    private ServiceUsage history(String id) {
        return cluster.serviceHistory(List.of(id)).getOrDefault(id, ServiceUsage.NONE);
    }

    String serviceTasks() {
        return render(JteserviceTasksGenerated::render, ServiceTasksView.of(model, service(), request.query()));
    }

    String serviceLogs() {
        return render(
                JteserviceLogsGenerated::render, ServiceLogsView.of(model, service(), request.logs(), request.query()));
    }

    String serviceReleases() {
        return render(JteserviceReleasesGenerated::render, ReleasesView.of(model, service()));
    }

    String serviceForm() {
        return render(
                JteserviceFormGenerated::render,
                isList()
                        ? ServiceFormView.toCreate(model, request.role())
                        : ServiceFormView.toChange(model, service(), request.role()));
    }

    String task() {
        String reference = request.name().replaceFirst("/files$", "");
        var task = TaskView.find(model.state(), reference);
        if (task.isEmpty()) {
            return render(JtetaskMissingGenerated::render, MissingTaskView.of(model, reference));
        }
        return reference.equals(request.name())
                ? render(JtetaskGenerated::render, TaskView.of(model, task.get(), cluster::usageHistory))
                : render(JtetaskFilesGenerated::render, TaskFilesView.of(model, task.get(), request.query()));
    }

    String stacks() {
        return isList()
                ? render(JtestacksGenerated::render, StacksView.of(model, request.query()))
                : render(
                        (out, html, frame, view) -> JtestackGenerated.render(out, html, frame, view, traffic(view)),
                        "stack",
                        StackView.of(model, request.name(), seesValues()));
    }

    /** By service id. */
    private Map<String, Sparkline> traffic(StackView stack) {
        var ids = stack.addresses().stream()
                .limit(Address.MAX_SHOWN)
                .flatMap(one -> one.countedFor().stream())
                .distinct()
                .toList();
        var lines = new HashMap<String, Sparkline>();
        cluster.serviceHistory(ids)
                .forEach((id, usage) -> Sparkline.of(usage, model.now()).ifPresent(line -> lines.put(id, line)));
        return lines;
    }

    String deploy() {
        return render(JtedeployGenerated::render, DeployView.of(model, request.name(), seesValues()));
    }

    String recipes() {
        if (isList()) {
            return render(JterecipesGenerated::render, RecipeView.ofList(model.state()));
        }
        Recipe recipe = Recipe.named(request.name())
                .orElseThrow(() -> new HttpFailure(404, "There is no recipe " + request.name()));
        return render(
                (out, html, frame, view) -> JterecipeGenerated.render(out, html, frame, view, recipe),
                RecipeView.of(model.state(), recipe));
    }

    String nodes() {
        boolean seesAudit = request.role() == UserRole.ADMIN;
        return isList()
                ? render(JtenodesGenerated::render, NodesView.of(model, request.query()))
                : render(
                        (out, html, frame, view) -> JtenodeGenerated.render(out, html, frame, view, nodeCharts(view)),
                        "node",
                        NodeView.of(model, request.name(), seesAudit));
    }

    private Optional<ChartPanel> nodeCharts(NodeView node) {
        return UsageCharts.ofNode(model, node.id(), request.query(), cluster.nodeHistory(node.id()));
    }

    String health() {
        return render(JtehealthGenerated::render, HealthView.of(model, freshness));
    }

    String settings() {
        requireList();
        return render(JtesettingsGenerated::render, SettingsView.of(model));
    }

    String logs() {

        return render(JtelogsGenerated::render, LogsView.of(model, "", request.logs(), request.query()));
    }

    String routes() {
        requireList();
        return render(JteroutesGenerated::render, RoutesView.of(model, request.query()));
    }

    String networks() {
        return isList()
                ? render(JtenetworksGenerated::render, NetworksView.of(model.state(), request.query()))
                : render(
                        JtenetworkGenerated::render, "network", NetworkView.of(model, request.name(), request.query()));
    }

    String payloads(Kind kind) {
        return isList()
                ? render(JtepayloadsGenerated::render, PayloadsView.of(model, kind, request.query()))
                : render(
                        JtepayloadGenerated::render, ObjectKey.word(kind), PayloadView.of(model, kind, request.name()));
    }

    String images() {
        requireList();
        return render(JteimagesGenerated::render, ImagesView.of(model, request.query()));
    }

    String registries() {
        requireList();
        return render(JteregistriesGenerated::render, RegistriesView.of(model, request.query()));
    }

    String volumes() {
        return isList()
                ? render(JtevolumesGenerated::render, VolumesView.of(model, request.query()))
                : render(JtevolumeGenerated::render, "volume", VolumeView.of(model, request.name()));
    }

    String volumeSettings() {
        return render(
                JtevolumeSettingsGenerated::render,
                "volume",
                VolumeSettingsView.of(model, request.name(), request.role()));
    }

    String account(Reader reader) {
        return render(JteaccountGenerated::render, AccountView.of(model, reader, request.role()));
    }

    String users(Reader reader) {
        return isList()
                ? render(JteusersGenerated::render, UsersView.of(model, request.query(), reader))
                : render(JteuserGenerated::render, "user", UserView.of(model, request.name(), reader));
    }

    String audit() {
        return render(JteauditGenerated::render, AuditView.of(model, request.query()));
    }

    String notFound(String sentence) {
        return render(JtenotFoundGenerated::render, NotFoundView.of(model, request.page(), request.name(), sentence));
    }

    /** The service that the address names. */
    private Service service() {
        return model.state()
                .serviceNamed(request.name())
                .or(() -> model.state().service(request.name()))
                .orElseThrow(() -> new HttpFailure(404, "There is no service " + request.name()));
    }

    /** Some lists have no pages below them. */
    private void requireList() {
        if (!isList()) {
            throw new HttpFailure(404, "There is no page /" + request.page() + "/" + request.name());
        }
    }

    private boolean isList() {
        return request.name().isEmpty();
    }

    private boolean seesValues() {
        return request.role().seesValues();
    }

    private <V extends PageView> String render(Template<V> template, String kind, Optional<V> view) {
        return render(
                template, view.orElseThrow(() -> new HttpFailure(404, "There is no " + kind + " " + request.name())));
    }

    private <V extends PageView> String render(Template<V> template, V view) {
        Frame frame = Frame.of(model, request.page(), host, request.role(), view.summary(), freshness);
        return Pages.write(out -> template.render(out, null, frame, view));
    }
}
