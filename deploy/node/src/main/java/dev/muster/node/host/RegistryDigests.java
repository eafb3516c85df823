package dev.muster.node.host;

import dev.muster.api.image.ImageReference;
import dev.muster.host.DurationText;
import dev.muster.host.SearchPath;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.image.registry.Credentials;
import dev.muster.manager.image.registry.LoginFailure;
import dev.muster.manager.image.registry.RegistryAccess;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.image.registry.DigestResolver;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.ResolvedImage;
import dev.muster.worker.image.signature.ImageSignatures;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Queries registries through the worker's client, with a timeout. The manager uses it to pin tags. Thread-safe. */
public final class RegistryDigests implements ImageResolver, RegistryAccess, AutoCloseable {
    /** Shorter than a client's request timeout, so that a hanging registry causes a warning, not a failure. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    /** Together with the check that follows, shorter than a client's request timeout. */
    private static final Duration HELPER_TIMEOUT = Duration.ofSeconds(15);

    private final RegistryClient registries;
    private final UserImages here;
    private final DigestResolver digests;
    private final CredentialPrograms helpers = new CredentialPrograms(SearchPath.ofProcess(), HELPER_TIMEOUT);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    RegistryDigests(RegistryClient registries, UserImages here) {
        this.here = here;
        this.registries = registries;
        this.digests = new DigestResolver(registries);
    }

    @Override
    public Resolution resolve(String image, String registryAuth) {
        return resolution(() -> {
            ResolvedImage found = find(image, registryAuth);
            return new Resolved(found.ref().familiar(), found.platforms());
        });
    }

    @Override
    public Resolution head(String image, String registryAuth) {
        return resolution(() -> {
            var found = ask("the registry of " + image, () -> digests.head(remote(image), registryAuth));
            return new Resolved(found.familiar(), List.of());
        });
    }

    private static Resolution resolution(Supplier<Resolved> lookup) {
        try {
            return lookup.get();
        } catch (ImageFailure failure) {
            var reason = String.valueOf(failure.getMessage());
            if (failure.kind() == ImageFailure.Kind.UNAUTHORIZED) {
                return new Refused(reason);
            }
            return failure.kind() == ImageFailure.Kind.NOT_FOUND ? new Missing(reason) : new Unresolved(reason);
        }
    }

    @Override
    public Optional<String> localId(String image) {
        try {
            return here.localId(image);
        } catch (RuntimeFailure _) {
            // A manager whose containerd is down must still deploy services to other nodes.
            return Optional.empty();
        }
    }

    /**
     * Resolves the image at its registry.
     *
     * @throws ImageFailure if the registry refuses or does not answer in time
     */
    public ResolvedImage find(String image, String registryAuth) {
        var reference = remote(image);
        return ask("the registry of " + image, () -> digests.resolve(reference, registryAuth));
    }

    /**
     * Like {@link #find}, but also for a local name if the registry has the same image. Docker's clients pin a service to
     * the answer, so any other image would replace the local one.
     */
    public ResolvedImage findSame(String image, String registryAuth) {
        var reference = ImageService.reference(image);
        var local = localId(image);
        // No user's image is among Docker's official ones, and a node without Internet access would wait for the
        // answer.
        if (local.isEmpty() || reference.name().startsWith("docker.io/library/")) {
            return find(image, registryAuth);
        }
        var configuration = "sha256:" + here.assembly().configurationId(local.get());
        return ask("the registry of " + image, () -> {
            var found = digests.resolve(reference, registryAuth);
            if (!new ImageSignatures(registries)
                    .configurations(found.ref(), registryAuth)
                    .contains(configuration)) {
                throw new ImageFailure(
                        ImageFailure.Kind.NOT_FOUND,
                        "the registry has another image " + image
                                + " than this node, whose name from tag, load or import takes precedence: push or pull it");
            }
            return found;
        });
    }

    private ImageReference remote(String image) {
        if (ImageService.reference(image).isId() || localId(image).isPresent()) {
            throw new ImageFailure(
                    ImageFailure.Kind.NOT_FOUND,
                    "image " + image
                            + " is an ID, or was named by tag, load or import: it is not looked up in a registry");
        }
        return ImageService.reference(image);
    }

    /**
     * Returns normally if the registry accepts the credentials.
     *
     * @throws ImageFailure if the registry rejects them or does not answer in time
     */
    public void login(String registry, String registryAuth) {
        ask("the registry " + registry, () -> {
            registries.login(registry, registryAuth);
            return registry;
        });
    }

    @Override
    public RegistryAccess access() {
        return this;
    }

    @Override
    public void check(String registry, String auth) {
        try {
            login(registry, auth);
        } catch (ImageFailure failure) {
            throw new LoginFailure(
                    failure.kind() == ImageFailure.Kind.UNAUTHORIZED
                            ? LoginFailure.Kind.REFUSED
                            : LoginFailure.Kind.UNREACHABLE,
                    String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public Credentials fromHelper(String helper, String registry) {
        return helpers.get(helper, registry);
    }

    @Override
    public Signatures signatures() {
        return question -> {
            try {
                return ask(
                        "its registry",
                        () -> ClusterLogins.ask(question.login(), question.auth(), auth -> signed(question, auth)));
            } catch (ImageFailure failure) {
                return new Signatures.Unsigned(String.valueOf(failure.getMessage()));
            }
        };
    }

    private Signatures.Answer signed(Signatures.Question question, String auth) throws InterruptedException {
        var signatures = new ImageSignatures(registries);
        var image = question.image();
        var signature = signatures.verify(image, question.rule().getKeysList(), auth);
        return new Signatures.Signed(
                signature,
                image.digest().isPresent()
                        ? List.of()
                        : signatures.configurations(image.withDigest(signature.getDigest()), auth));
    }

    private <T> T ask(String who, Callable<T> question) {
        Future<T> asked = threads.submit(question);
        try {
            return asked.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            asked.cancel(true);
            throw new ImageFailure(
                    ImageFailure.Kind.UNREACHABLE, who + " did not respond within " + DurationText.exact(TIMEOUT));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ImageFailure failure) {
                throw failure;
            }
            throw new IllegalStateException("cannot query " + who, e.getCause());
        } catch (InterruptedException e) {
            asked.cancel(true);
            Thread.currentThread().interrupt();
            throw new ImageFailure(ImageFailure.Kind.UNREACHABLE, "interrupted while querying " + who);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
