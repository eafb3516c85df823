package dev.muster.manager.control.route;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ClusterSpec;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.ListRoutesRequest;
import dev.muster.api.NodeDescription;
import dev.muster.api.ProxyStatus;
import dev.muster.api.RouteSettings;
import dev.muster.api.RouteStatus;
import dev.muster.api.SecretSpec;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.VirtualHost;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.route.VirtualHosts;
import java.util.function.UnaryOperator;

/** A control API with two nodes whose proxies run. */
public final class RouteFixture {
    public static final String HASH = "$2y$05$" + "a".repeat(53);

    public final ControlFixture cluster = new ControlFixture();

    public RouteFixture() {
        cluster.ingress();
        cluster.state()
                .nodes()
                .keySet()
                .forEach(id -> describe(
                        id, node -> node.setProxy(ProxyStatus.newBuilder().setRunning(true))));
    }

    public void describe(String nodeId, UnaryOperator<NodeDescription.Builder> change) {
        var node = cluster.state().node(nodeId).orElseThrow().toBuilder();
        cluster.change(changes -> changes.update(
                node.setDescription(change.apply(node.getDescriptionBuilder())).build()));
    }

    static ServiceSpec.Builder spec(String name, String... routes) {
        var spec = ControlFixture.spec(name, "nginx");
        for (int i = 0; i < routes.length; i++) {
            spec.getAnnotationsBuilder().putLabels("muster.route." + i, routes[i]);
        }
        return spec;
    }

    /** Creates or updates the service, a second later. */
    public void put(String name, String... routes) {
        cluster.now = cluster.now.plusSeconds(1);
        cluster.state()
                .serviceNamed(name)
                .ifPresentOrElse(
                        stored -> cluster.control
                                .services()
                                .update(UpdateServiceRequest.newBuilder()
                                        .setId(name)
                                        .setVersion(stored.getMeta().getVersion())
                                        .setSpec(spec(name, routes))
                                        .build()),
                        () -> cluster.service(spec(name, routes)));
    }

    public void secret(String name, String text) {
        secret(name, ByteString.copyFromUtf8(text));
    }

    void secret(String name, ByteString data) {
        var spec = SecretSpec.newBuilder()
                .setData(data)
                .setAnnotations(Annotations.newBuilder().setName(name));
        var secrets = cluster.control.secrets();
        cluster.state()
                .secretNamed(name)
                .ifPresentOrElse(
                        stored -> secrets.update(UpdateSecretRequest.newBuilder()
                                .setId(name)
                                .setVersion(stored.getMeta().getVersion())
                                .setSpec(spec)
                                .setReplace(true)
                                .build()),
                        () -> secrets.create(
                                CreateSecretRequest.newBuilder().setSpec(spec).build()));
    }

    public void settings(RouteSettings.Builder settings) {
        update(ClusterSpec.newBuilder().setRoutes(settings));
    }

    void update(ClusterSpec.Builder spec) {
        cluster.updateCluster(spec);
    }

    RouteStatus status(String service) {
        return cluster.control
                .routes()
                .list(ListRoutesRequest.newBuilder().addServices(service).build())
                .getRoutes(0);
    }

    VirtualHost host(String name) {
        return VirtualHosts.of(cluster.state(), name).orElseThrow();
    }
}
