package dev.muster.worker.image.registry;

import dev.muster.dial.ClientRequest;
import dev.muster.dial.ServerResponse;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.registry.RegistryEndpoint.Capability;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Puts the parts of an image into a repository (OCI distribution specification, "Pushing"). Thread safe. */
public record RegistryUpload(RegistryRepository repository) {
    private static final Map<String, String> BLOB = Map.of("Content-Type", "application/octet-stream");

    public boolean has(String digest) throws InterruptedException {
        return repository.ask(Capability.PUSH, "blob " + digest, session -> {
            ServerResponse response = session.send("HEAD", "blobs/" + digest, Map.of());
            // An account that may create the repository may not be allowed to read it yet.
            if (!Set.of(401, 403, 404).contains(response.statusCode())) {
                repository.require(session, response, 200);
            }
            response.body().close();
            return response.statusCode() == 200;
        });
    }

    /** Uploads a blob. Its content is opened again for each attempt. */
    public void blob(Descriptor blob, Supplier<InputStream> content) throws InterruptedException {
        repository.ask(Capability.PUSH, "an upload", session -> {
            URI place = begin(session);
            URI target = URI.create(place + (place.getRawQuery() == null ? "?" : "&") + "digest=" + blob.digest());
            var body = new ClientRequest.Body(blob.size(), content);
            ServerResponse response = session.upload("PUT", target, BLOB, body);
            repository.require(session, response, 201);
            response.body().close();
            return blob;
        });
    }

    private URI begin(RegistrySession session) throws IOException, InterruptedException {
        ServerResponse response =
                session.upload("POST", URI.create("blobs/uploads/"), BLOB, ClientRequest.Body.of(new byte[0]));
        repository.require(session, response, 202);
        response.body().close();
        return RegistryRequests.location(response, false);
    }

    /** Uploads a document under a tag, or under its digest. */
    public void manifest(String reference, Document document) throws InterruptedException {
        repository.ask(Capability.PUSH, "manifest " + reference, session -> {
            ServerResponse response = session.upload(
                    "PUT",
                    URI.create("manifests/" + reference),
                    Map.of("Content-Type", ImageDocuments.mediaType(document)),
                    ClientRequest.Body.of(document.bytes()));
            repository.require(session, response, 201);
            response.body().close();
            return document;
        });
    }
}
