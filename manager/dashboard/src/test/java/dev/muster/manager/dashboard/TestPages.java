package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/** Sets up pages without a whole dashboard, and requests them. */
final class TestPages {
    private TestPages() {}

    /** The views of a cluster whose nodes have reported no usage. */
    static Views views(Supplier<ClusterState> state, InstantSource clock) {
        return new Views(state, new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), clock, () -> 0));
    }

    /** The context of node1, which leads. */
    static DashboardContext context(Views views, Supplier<Control> control, InstantSource clock) {
        return new DashboardContext(views, Map::of, control, "node1", () -> Contacts.withLeader("node1"), clock);
    }

    static DashboardContext context(Supplier<ClusterState> state, Control control, InstantSource clock) {
        return context(views(state, clock), () -> control, clock);
    }

    /** A page as somebody with this role sees it. */
    static String page(DashboardContext context, UserRole role, String path) {
        var router = new Router(new Gate(_ -> new HttpCaller("ann", role, "192.0.2.1")));
        return get(new Pages(new PageCache(context), context).addTo(router), "/view" + path);
    }

    static String get(Router router, String address) {
        return answer(router, new AskedExchange("GET", address, Map.of(), ""));
    }

    static String post(Router router, String address, Object fields) {
        return answer(
                router,
                new AskedExchange(
                        "POST",
                        address,
                        Map.of(),
                        new JsonMapper().valueToTree(fields).toString()));
    }

    static String answer(Router router, AskedExchange exchange) {
        try {
            router.handle(exchange);
            return exchange.answer();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
