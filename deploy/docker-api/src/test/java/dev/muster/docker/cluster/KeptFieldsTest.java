package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Service;
import dev.muster.api.image.ImageBuilds;
import dev.muster.docker.request.ServedApi;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an update keeps of the fields that Docker's clients do not know. */
class KeptFieldsTest {
    private static final String WEB = "{\"Name\":\"web\",\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"app\"}}}";

    private final LocalLog log = new LocalLog(new ClusterStates());
    private String localId = "sha256:1";

    private Router routes() {
        var images = new ImageResolver() {
            @Override
            public Resolution resolve(String image, String auth) {
                return new Unresolved("");
            }

            @Override
            public Optional<String> localId(String image) {
                return Optional.of(localId);
            }
        };
        var control = TestControl.of(
                log,
                log.states(),
                images,
                (_, _, _) -> {},
                _ -> {
                    throw new IllegalStateException("nothing is run here");
                },
                ExternalAuthority.NONE,
                () -> Instant.EPOCH,
                new Random(7),
                new SecureRandom());
        var router = new Router(new Gate(_ -> HttpCaller.ROOT));
        new ClusterRoutes(() -> control, NodeNetworks.NONE, () -> Instant.EPOCH).addTo(router);
        return router;
    }

    private Service stored() {
        return log.states().current().serviceNamed("web").orElseThrow();
    }

    private Optional<String> idAfterUpdate(ServedApi api, String spec) throws IOException {
        var answer = api.ask(
                "POST", "/services/web/update?version=" + stored().getMeta().getVersion(), spec);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return ImageBuilds.id(stored().getSpec());
    }

    @Test
    void scalingKeepsPrivilegesDevicesAndDependenciesUnlessItNamesThem(@TempDir Path dir) throws IOException {
        var spec = """
            {"Name":"web",%s"TaskTemplate":{"Runtime":"container","ContainerSpec":{%s"Image":"app"}}}""";
        try (var api = new ServedApi(dir, routes())) {
            api.ask("POST", "/services/create", WEB.replace("web", "db"));
            var answer = api.ask(
                    "POST",
                    "/services/create",
                    spec.formatted("\"Dependencies\":[{\"Service\":\"db\",\"Condition\":\"started\"}],", """
                "Privileged":true,"Devices":[{"PathOnHost":"/dev/fuse","PathInContainer":"/dev/fuse","CgroupPermissions":"rw"}],"""));
            assertThat(answer.status()).as(answer.body()).isEqualTo(201);
            var created = stored().getSpec();

            idAfterUpdate(api, spec.formatted("", ""));
            assertThat(stored().getSpec()).isEqualTo(created);

            idAfterUpdate(api, spec.formatted("\"Dependencies\":[],", "\"Privileged\":false,\"Devices\":[],"));
            assertThat(stored().getSpec().toString()).doesNotContain("privileged", "device", "dependencies");
        }
    }

    @Test
    void theIdIsNotShownAndChangesOnlyWithADeploy(@TempDir Path dir) throws IOException {
        try (var api = new ServedApi(dir, routes())) {
            api.ask("POST", "/services/create", WEB);
            localId = "sha256:2";
            String read = api.ask("GET", "/services/web").body();
            assertThat(read).doesNotContain("sha256");

            assertThat(idAfterUpdate(api, read.replaceAll(".*\"Spec\":(\\{.*}),\"Endpoint\":.*", "$1")))
                    .contains("sha256:1");
            assertThat(idAfterUpdate(api, WEB)).contains("sha256:2");
        }
    }
}
