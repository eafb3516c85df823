package dev.muster.worker.image.registry;

import dev.muster.api.Digests;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.api.text.LetterCase;
import dev.muster.dial.ServerResponse;
import dev.muster.host.Backoff;
import dev.muster.host.DurationText;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.IndexSearch;
import dev.muster.worker.image.registry.RegistryEndpoint.Capability;
import dev.muster.worker.image.registry.RegistryPauses.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * One image's repository at all its endpoints. Every request goes to the mirrors first, in order, and to the registry
 * last; if one endpoint fails, the next is tried. Failures are {@link ImageFailure}s that name image, registry, reason
 * and remedy.
 */
public final class RegistryRepository implements IndexSearch.Source<InterruptedException> {

    /** The supported media types, newest first. */
    private static final String ACCEPT = String.join(
            ", ", MediaTypes.OCI_INDEX, MediaTypes.DOCKER_LIST, MediaTypes.OCI_MANIFEST, MediaTypes.DOCKER_MANIFEST);

    /** The size that registries must accept according to the distribution specification. */
    private static final int MANIFEST_LIMIT_BYTES = 4 << 20;

    private static final int MAX_ATTEMPTS = 4;
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));

    private final ImageReference ref;
    private final List<RegistrySession> sessions;
    private final RegistryHosts hosts;
    private final RegistryPurpose purpose;
    private final RegistryClient.Sleeper sleeper;

    RegistryRepository(
            ImageReference ref,
            List<RegistrySession> sessions,
            RegistryHosts hosts,
            RegistryPurpose purpose,
            RegistryClient.Sleeper sleeper) {
        this.purpose = purpose;
        this.sleeper = sleeper;
        this.ref = ref;
        this.sessions = sessions;
        this.hosts = hosts;
    }

    /** A blob from {@code offset} on, which is 0 if the registry does not support range requests. */
    public record BlobStream(InputStream body, long offset) {}

    @FunctionalInterface
    public interface Attempt<T> {
        T ask(RegistrySession session) throws IOException, InterruptedException;
    }

    /** The digest that a tag stands for now. */
    public String digest(String reference) throws InterruptedException {
        return ask(Capability.RESOLVE, "manifest " + reference, session -> {
            ServerResponse response = session.send("HEAD", "manifests/" + reference, Map.of("Accept", ACCEPT));
            response.body().close();
            Optional<String> digest = response.headers().firstValue("Docker-Content-Digest");
            if (response.statusCode() == 200
                    && digest.filter(Digests::wellFormed).isPresent()) {
                return digest.get();
            }
            // Some registries do not answer HEAD or omit the digest, and only GET returns an error message.
            return get(session, reference).digest();
        });
    }

    /** A manifest or an index, by tag or digest. */
    public Document manifest(String reference) throws InterruptedException {
        Capability capability = Digests.wellFormed(reference) ? Capability.PULL : Capability.RESOLVE;
        return ask(capability, "manifest " + reference, session -> get(session, reference));
    }

    private Document get(RegistrySession session, String reference) throws IOException, InterruptedException {
        ServerResponse response = session.send("GET", "manifests/" + reference, Map.of("Accept", ACCEPT));
        require(session, response, 200);
        byte[] bytes;
        try (InputStream body = response.body()) {
            bytes = ShortResponse.read(body, MANIFEST_LIMIT_BYTES + 1, RegistrySession.ANSWER_LIMIT);
        }
        if (bytes.length > MANIFEST_LIMIT_BYTES) {
            throw failure(Kind.CORRUPT, session, "its manifest is larger than 4 MB", "");
        }
        String digest = Digests.of(bytes, reference.startsWith("sha512:") ? "sha512" : "sha256");
        if (Digests.wellFormed(reference) && !digest.equals(reference)) {
            throw failure(Kind.CORRUPT, session, "its manifest does not match its digest", "");
        }
        String type = response.headers()
                .firstValue("Content-Type")
                .orElse("")
                .split(";", -1)[0]
                .strip();
        return new Document(type, digest, bytes);
    }

    /** All tags of the repository, if they are not too many for one answer. */
    public List<String> tags() throws InterruptedException {
        return ask(Capability.RESOLVE, "tags", session -> {
            ServerResponse response = session.send("GET", "tags/list", Map.of());
            require(session, response, 200);
            try (InputStream body = response.body()) {
                byte[] bytes = ShortResponse.read(body, MANIFEST_LIMIT_BYTES + 1, RegistrySession.ANSWER_LIMIT);
                if (bytes.length > MANIFEST_LIMIT_BYTES
                        || response.headers().firstValue("Link").isPresent()) {
                    throw failure(
                            Kind.CORRUPT, session, "it has too many tags for one response", "specify one of them");
                }
                List<String> tags = new ArrayList<>();
                ImageDocuments.parse(bytes).path("tags").forEach(tag -> tags.add(tag.asText()));
                return tags;
            }
        });
    }

    @Override
    public Optional<Document> document(Descriptor descriptor) throws InterruptedException {
        return Optional.of(manifest(descriptor.digest()));
    }

    @Override
    public Optional<byte[]> blob(Descriptor descriptor) throws InterruptedException {
        return Optional.of(smallBlob(descriptor.digest(), descriptor.size()));
    }

    /** A small blob as a whole, checked against its digest. */
    public byte[] smallBlob(String digest, long size) throws InterruptedException {
        if (size > MANIFEST_LIMIT_BYTES) {
            throw new ImageFailure(Kind.CORRUPT, ref.familiar() + ": its configuration is larger than 4 MB");
        }
        return ask(Capability.PULL, "blob " + digest, session -> {
            try (InputStream body = open(session, digest, 0).body()) {
                byte[] bytes = ShortResponse.read(body, (int) size + 1, RegistrySession.ANSWER_LIMIT);
                if (!Digests.matches(bytes, digest)) {
                    throw failure(Kind.CORRUPT, session, "blob " + digest + " does not match its digest", "");
                }
                return bytes;
            }
        });
    }

    /** A blob from an offset on. The reader checks length and digest, and closes the stream. */
    public BlobStream blob(String digest, long offset) throws InterruptedException {
        return ask(Capability.PULL, "blob " + digest, session -> open(session, digest, offset));
    }

    private BlobStream open(RegistrySession session, String digest, long offset)
            throws IOException, InterruptedException {
        Map<String, String> range = offset > 0 ? Map.of("Range", "bytes=" + offset + "-") : Map.of();
        ServerResponse response = session.send("GET", "blobs/" + digest, range);
        if (response.statusCode() == 206) {
            return new BlobStream(response.body(), offset);
        }
        require(session, response, 200);
        return new BlobStream(response.body(), 0);
    }

    /** Fails with the registry's error message unless the response has this status. */
    public void require(RegistrySession session, ServerResponse response, int wanted) {
        if (response.statusCode() != wanted) {
            throw refused(session, new RegistryRefusal(response.statusCode(), RegistryRefusal.reason(response)), false);
        }
    }

    /** @param ofToken whether the token service has refused: that says nothing about the existence of the image */
    private ImageFailure refused(RegistrySession session, RegistryRefusal refusal, boolean ofToken) {
        int status = refusal.status();
        String reason = " (" + refusal.getMessage() + ")";
        if (status == 401 || status == 403 || (ofToken && status < 500 && !refusal.passing())) {
            return failure(
                    Kind.UNAUTHORIZED,
                    session,
                    "access denied" + reason,
                    "it may not exist, or needs credentials: " + loginAdvice());
        }
        return status == 404
                ? failure(Kind.NOT_FOUND, session, "not found" + reason, "check the name and the tag")
                : new ImageFailure(
                        Kind.UNREACHABLE,
                        message(session, "the registry failed" + reason, "see the registry's log"),
                        refusal);
    }

    private String loginAdvice() {
        String registry = RegistryNames.normal(ref.registry());
        return purpose == RegistryPurpose.TASK || purpose == RegistryPurpose.RESOLVE
                ? "`muster registry login " + registry + "` stores them in the cluster"
                : "`muster login " + registry + "` keeps them in ~/.docker/config.json";
    }

    /** Tries again after a passing error or a short pause, as far as the purpose allows. */
    public <T> T ask(Capability capability, String what, Attempt<T> attempt) throws InterruptedException {
        for (int attempts = 1; ; attempts++) {
            try {
                return askEach(capability, what, attempt);
            } catch (ImageFailure e) {
                Duration wait = e.getCause() instanceof RegistryRefusal refusal && refusal.passing()
                        ? PAUSES.after(attempts)
                        : e.notBefore();
                if (attempts == MAX_ATTEMPTS || !wait.isPositive() || wait.compareTo(purpose.maxWait) > 0) {
                    throw e;
                }
                sleeper.sleep(wait);
            }
        }
    }

    /** Pushes go only to the registry itself. All other requests go to its mirrors first. */
    private <T> T askEach(Capability capability, String what, Attempt<T> attempt) throws InterruptedException {
        List<ImageFailure> failures = new ArrayList<>();
        boolean answeredByTls = false;
        for (RegistrySession session : sessions) {
            RegistryEndpoint endpoint = session.endpoint();
            boolean repeated = answeredByTls && endpoint.own() && !endpoint.secure();
            boolean mirror = capability == Capability.PUSH && !endpoint.own();
            if (repeated || mirror || !endpoint.capabilities().contains(capability)) {
                continue;
            }
            Optional<Pause> pause = session.pause();
            if (pause.isPresent()) {
                failures.add(busy(session, pause.get()));
                continue;
            }
            try {
                return askTwice(session, attempt);
            } catch (RegistryBusy e) {
                failures.add(busy(session, session.beginPause(e)));
            } catch (RegistryRefusal e) {
                failures.add(refused(session, e, true));
                answeredByTls |= endpoint.own() && endpoint.secure();
            } catch (IOException e) {
                failures.add(unreachable(session, what, e));
            } catch (ImageFailure e) {
                failures.add(e);
                answeredByTls |= endpoint.own() && endpoint.secure();
            }
        }
        if (failures.isEmpty()) {
            throw new ImageFailure(
                    Kind.CONFIGURATION,
                    ref.familiar() + ": no host configured in " + hosts.directory() + " for registry " + ref.registry()
                            + " has the capability " + LetterCase.lower(capability.name()));
        }
        // The registry's own failure is reported, with the mirrors' failures attached.
        ImageFailure last = failures.removeLast();
        failures.forEach(last::addSuppressed);
        throw last;
    }

    /** Retries once: the server may just have closed a pooled connection, which shows only when it is used. */
    private static <T> T askTwice(RegistrySession session, Attempt<T> attempt)
            throws IOException, InterruptedException {
        try {
            return attempt.ask(session);
        } catch (ConnectException
                | SSLException
                | SocketTimeoutException
                | UnknownHostException
                | RegistryBusy
                | RegistryRefusal e) {
            throw e;
        } catch (IOException e) {
            return attempt.ask(session);
        }
    }

    /** The message stays the same for the whole pause. */
    private ImageFailure busy(RegistrySession session, Pause pause) {
        return new ImageFailure(
                message(
                        session,
                        pause.reason(),
                        "retry after " + DurationText.exact(pause.length())
                                + "; many registries allow more with credentials: " + loginAdvice()),
                session.left(pause));
    }

    private ImageFailure unreachable(RegistrySession session, String what, IOException e) {
        String reason;
        String remedy = "check that the registry is running and that this node can reach it";
        if (e instanceof SSLException) {
            var problem = RegistryTls.explain(e, session.endpoint().host(), hosts.ownFolder(ref.registry()));
            reason = "no trusted TLS connection: " + problem.reason();
            remedy = problem.remedy();
        } else if (e instanceof SocketTimeoutException) {
            reason = "it does not respond in time";
        } else if (e instanceof UnknownHostException) {
            reason = "its name cannot be resolved";
        } else {
            reason = e.getMessage() == null || e.getMessage().isBlank()
                    ? e.getClass().getSimpleName() + " while requesting " + what
                    : e.getMessage();
        }
        String way = session.proxy()
                .map(proxy -> " (through the proxy " + proxy + ")")
                .orElse("");
        return new ImageFailure(Kind.UNREACHABLE, message(session, reason + way, remedy), e);
    }

    private ImageFailure failure(Kind kind, RegistrySession session, String reason, String remedy) {
        return new ImageFailure(kind, message(session, reason, remedy));
    }

    private String message(RegistrySession session, String reason, String remedy) {
        return "image " + ref.familiar() + " from registry "
                + session.endpoint().host() + ": " + reason + (remedy.isEmpty() ? "" : "; " + remedy);
    }
}
