package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.registry.ResolvedImage;
import java.io.IOException;
import java.util.Base64;

/**
 * Queries to registries: about an image, for clients that pin a service's image to its digest before they send the
 * spec, and about credentials, for {@code docker login}.
 */
public record DockerRegistries(Registry registry, Login login) {

    /** Asks a registry; fails with an {@link ImageFailure}. */
    @FunctionalInterface
    public interface Registry {
        /**
         * Resolves an image at its registry.
         *
         * @param registryAuth the X-Registry-Auth header; empty: anonymous
         */
        ResolvedImage find(String image, String registryAuth);
    }

    /** Asks a registry about credentials; fails with an {@link ImageFailure} if the registry rejects them. */
    @FunctionalInterface
    public interface Login {
        /** Returns normally if the registry accepts the credentials. */
        void check(String registry, String registryAuth);
    }

    /** Only for those who may choose images, because the daemon contacts registries on behalf of the caller. */
    public void addTo(Router router) {
        new DockerRouter(router, ImageFailures::status)
                .get(
                        "/distribution/{name...}/json",
                        Rule.of(UserRole.DEPLOYER, "InspectDistribution", ObjectType.OBJECT),
                        this::inspect)
                .add("POST", "/auth", Rule.of(UserRole.OPERATOR, "UseAuth", ObjectType.OBJECT), this::login);
    }

    private void login(DockerRequest request) throws IOException {
        JsonNode credentials = request.body();
        String header = Base64.getUrlEncoder().encodeToString(DockerJson.bytes(credentials));
        login.check(credentials.path("serveraddress").asText(""), header);
        request.respond(DockerJson.object().put("Status", "Login Succeeded").put("IdentityToken", ""));
    }

    private JsonNode inspect(DockerRequest request) {
        ResolvedImage image = registry.find(request.name(), request.registryAuth());
        ObjectNode body = DockerJson.object();
        body.putObject("Descriptor")
                .put("mediaType", image.mediaType())
                .put("digest", image.ref().digest().orElseThrow())
                .put("size", image.sizeBytes());
        var platforms = body.putArray("Platforms");
        image.platforms()
                .forEach(platform -> platforms
                        .addObject()
                        .put("architecture", platform.getArchitecture())
                        .put("os", platform.getOs()));
        return body;
    }
}
