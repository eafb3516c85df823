package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.Exchange;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ResolvedImage;
import java.io.IOException;
import java.util.Base64;

/**
 * Queries to registries: about an image, for clients that pin a service's image to its digest before they send the
 * spec, and about credentials, for {@code docker login}.
 */
public final class DockerRegistries {
    private static final ObjectMapper JSON = new ObjectMapper();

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

    private final Registry registry;
    private final Login login;

    public DockerRegistries(Registry registry, Login login) {
        this.registry = registry;
        this.login = login;
    }

    /** Only for operators, because the daemon contacts registries on behalf of the caller. */
    public void addTo(Router router) {
        router.add(
                        "GET",
                        "/distribution/{name...}/json",
                        Rule.of(UserRole.OPERATOR, "InspectDistribution", ObjectType.OBJECT),
                        this::inspect)
                .add("POST", "/auth", Rule.of(UserRole.OPERATOR, "UseAuth", ObjectType.OBJECT), this::login);
    }

    private void login(Exchange exchange) throws IOException {
        JsonNode credentials = new DockerRequest(exchange).body();
        String header = Base64.getUrlEncoder().encodeToString(JSON.writeValueAsBytes(credentials));
        ImageAnswers.ask(() -> {
            login.check(credentials.path("serveraddress").asText(""), header);
            return header;
        });
        ObjectNode body =
                JSON.createObjectNode().put("Status", "Login Succeeded").put("IdentityToken", "");
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body));
    }

    private void inspect(Exchange exchange) throws IOException {
        ResolvedImage image = ImageAnswers.ask(
                () -> registry.find(exchange.pathParameter("name"), new DockerRequest(exchange).registryAuth()));
        ObjectNode body = JSON.createObjectNode();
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
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body));
    }
}
