package dev.muster.worker.build;

import dev.muster.api.image.Architectures;
import dev.muster.dockerfile.BuildahText;
import dev.muster.dockerfile.Dockerfile;
import dev.muster.host.AtomicFiles;
import dev.muster.host.DurationText;
import dev.muster.host.FileTrees;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.local.DiskReserve;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.storage.WorkFailure;
import dev.muster.worker.task.NodeServices;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The builds of this node. One runs at a time, because builds take memory and processors from services. A build ends
 * when its thread is interrupted, and with the daemon. Thread-safe.
 */
public final class Builds {
    private static final System.Logger LOG = System.getLogger(Builds.class.getName());

    /** Compose asks for all images of a project at once. */
    private static final int MAX_BUILDS = 32;

    private static final Duration TIME_LIMIT = Duration.ofHours(4);
    private static final Duration CLEAN_UP_LIMIT = Duration.ofMinutes(10);

    // Docker marks the standard error of a step so.
    private static final String RED = "\033[91m";
    private static final String PLAIN = "\033[0m";

    private final Path jobs;
    private final BuildCache cache;
    private final DiskReserve reserve;
    private final BuildSandbox sandbox;
    private final NodeServices node;
    private final UserImages images;
    private final Semaphore admitted = new Semaphore(MAX_BUILDS);

    /** The right to use the cache and the sandbox. The clean-up at the start has it first. */
    private final Semaphore turn = new Semaphore(0, true);

    /** The one who waits for a build. */
    public interface Client {
        /** Gets an image onto this node, and returns its id. */
        String provide(String image) throws InterruptedException;

        /** Its credentials for the image's registry, as in X-Registry-Auth. */
        String registryAuth(String image);

        /** Shows progress. Any thread; must not block. */
        void print(String text);
    }

    /** The state of the build cache. */
    public record CacheUse(long bytes, Instant lastUsed, boolean inUse, long freeDiskBytes) {}

    /** Starts to remove what the builds of an earlier process have left. */
    public Builds(Path dataDir, BuildSandbox sandbox, UserImages images) {
        this.jobs = dataDir.resolve("build/jobs");
        this.cache = new BuildCache(dataDir.resolve("build/cache"));
        this.reserve = new DiskReserve(dataDir);
        this.sandbox = sandbox;
        this.node = sandbox.containers().node();
        this.images = images;
        var left = Objects.requireNonNullElse(jobs.toFile().listFiles(), new File[0]);
        cleanUp(() -> {
            for (var job : left) {
                // After a power loss, the layers that buildah was writing cannot be trusted.
                cache.remove(newJob());
                FileTrees.delete(job.toPath());
                sandbox.remove();
            }
        });
    }

    /** Why this node builds nothing; empty if it does. */
    public Optional<String> refusal() {
        if (node.users().isPresent()) {
            return Optional.of("this node maps users (userns-remap), which builds do not support: run `muster build` on"
                    + " another machine");
        }
        return Tool.BUILDAH
                .problem(Tool.BUILDAH.find(SearchPath.ofProcess()))
                .map(problem ->
                        "this node cannot build, because " + problem + ". Or run `muster build` on another machine");
    }

    /** Builds from a tar archive, and returns the id of the image, which has no name yet. */
    public String build(BuildOrder order, InputStream archive, Client client) throws IOException, InterruptedException {
        if (!admitted.tryAcquire()) {
            throw new ImageFailure(
                    ImageFailure.Kind.UNREACHABLE, "this node already has " + MAX_BUILDS + " builds: try again later");
        }
        try {
            var job = newJob();
            var dockerfile = receiveAndWait(order, archive, client, job);
            try {
                return run(order, dockerfile, client, buildah(job, TIME_LIMIT, () -> reserve.require(0)));
            } finally {
                cleanUp(() -> finish(job)).join();
            }
        } finally {
            admitted.release();
        }
    }

    private Path newJob() throws IOException {
        AtomicFiles.createDirectories(jobs);
        return Files.createTempDirectory(jobs, "");
    }

    /** Returns with the turn, or removes the job. */
    private Dockerfile receiveAndWait(BuildOrder order, InputStream archive, Client client, Path job)
            throws IOException, InterruptedException {
        try {
            var context = new BuildContext(job.resolve("context"), reserve);
            context.unpack(archive);
            Files.write(job.resolve("ignore"), context.ignored(order.dockerfile()));
            var arguments = new HashMap<>(order.arguments());
            var architecture = Architectures.ofThisMachine();
            for (var side : List.of("BUILD", "TARGET")) {
                Map.of("OS", "linux", "ARCH", architecture, "PLATFORM", "linux/" + architecture)
                        .forEach((name, value) -> arguments.putIfAbsent(side + name, value));
            }
            var dockerfile = new Dockerfile(context.dockerfile(order.dockerfile()), arguments, order.target());
            if (turn.availablePermits() == 0) {
                client.print("Waiting for another build on this node\n");
            }
            if (!turn.tryAcquire(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new WorkFailure("other builds have kept this node busy for " + DurationText.exact(TIME_LIMIT));
            }
            return dockerfile;
        } catch (IOException | InterruptedException | RuntimeException e) {
            FileTrees.delete(job);
            throw e;
        }
    }

    private Buildah buildah(Path job, Duration limit, Runnable check) {
        long start = node.nanoClock().getAsLong();
        return new Buildah(cache, job, () -> {
            check.run();
            if (node.nanoClock().getAsLong() - start > limit.toNanos()) {
                throw new WorkFailure("buildah did not finish within " + DurationText.exact(limit));
            }
        });
    }

    private String run(BuildOrder order, Dockerfile dockerfile, Client client, Buildah buildah)
            throws IOException, InterruptedException {
        var job = buildah.job();
        var bases = new HashMap<String, String>();
        var inherited = new HashMap<String, BuildahText.Base>();
        for (var image : dockerfile.images()) {
            var id = client.provide(image);
            dockerfile.platforms(image).forEach(platform -> images.checkPlatform(platform, List.of(id)));
            bases.put(image, addBase(id, client.registryAuth(image), buildah));
            inherited.put(image, inheritance(id));
        }
        var text = new BuildahText(dockerfile, bases, inherited, true);
        var version = buildah.version();
        text.warning(version).ifPresent(warning -> client.print("[Warning] " + warning + "\n"));
        var command = new ArrayList<>(List.of(
                "build",
                "--layers",
                "--force-rm",
                "--format=docker",
                "--pull=never",
                "--identity-label=false",
                Dockerfile.CAPABILITIES_OPTION,
                "--iidfile=" + job.resolve("id"),
                "--ignorefile=" + job.resolve("ignore"),
                "--target=" + order.target(),
                "--build-context=" + BuildahText.EMPTY_CONTEXT + "=" + Files.createDirectory(job.resolve("empty")),
                "--file=" + Files.writeString(job.resolve("Dockerfile"), text.text())));
        // Without these, RUN --mount finds only stages.
        bases.values().forEach(id -> command.add("--build-context=" + id + "=container-image://" + id));
        order.arguments().forEach((name, value) -> command.add("--build-arg=" + name + "=" + value));
        command.addAll(BuildSandbox.limits());
        command.addAll(order.flags());
        if (dockerfile.mountsFiles()) {
            client.print("[Warning] " + Dockerfile.NO_CACHE + "\n");
            command.add("--no-cache");
        }
        command.addAll(sandbox.open(order, job));
        command.add(job.resolve("context").toString());
        try {
            buildah.run(
                    command,
                    output -> client.print(withNames(output, bases)),
                    output -> client.print(RED + withNames(output, bases) + PLAIN));
        } catch (WorkFailure e) {
            var step = StepFailure.of(String.valueOf(e.getMessage()), text.text());
            if (step.isPresent()) {
                throw step.get();
            }
            throw version.lack(dockerfile)
                    .map(lack -> new WorkFailure(lack + ". Run `muster build` on a machine with a newer builder"))
                    .orElse(e);
        }
        var built = Files.readString(job.resolve("id")).strip().replace("sha256:", "");
        buildah.run("push", "--quiet", "--disable-compression", built, "dir:image");
        return images.assembly().ofDirectory(job.resolve("image"), order.labels());
    }

    private BuildahText.Base inheritance(String id) {
        var config = images.find(id).configuration().path("config");
        return new BuildahText.Base(
                config.path("Shell").isEmpty() ? "" : config.path("Shell").toString(),
                config.path("User").asText(""),
                !config.path("Volumes").isEmpty());
    }

    private static String withNames(String text, Map<String, String> bases) {
        var shown = text;
        for (var base : bases.entrySet()) {
            shown = shown.replace(base.getValue(), base.getKey());
        }
        return shown;
    }

    /** Copies an image into the cache unless it is there, and returns buildah's id for it. */
    private String addBase(String id, String registryAuth, Buildah buildah) throws IOException, InterruptedException {
        var cached = images.assembly().configurationId(id);
        if (!buildah.has(cached)) {
            var file = buildah.job().resolve("base.tar");
            reserve.require(2 * images.find(id).bytes());
            try (var saved = images.save(List.of(id), registryAuth);
                    var out = Files.newOutputStream(file)) {
                saved.writeTo(out);
            }
            buildah.run("pull", "--quiet", "docker-archive:base.tar");
            Files.delete(file);
        }
        return cached;
    }

    private void finish(Path job) throws IOException, InterruptedException {
        boolean keepCache = false;
        try {
            buildah(job, CLEAN_UP_LIMIT, () -> {}).run("rm", "--all");
            cache.tidy(node.clock().instant());
            keepCache = cache.bytes() <= BuildCache.MAX_BYTES;
        } finally {
            FileTrees.delete(job);
            if (!keepCache || reserve.freeBytes() < reserve.bytes()) {
                cache.remove(newJob());
            }
            sandbox.remove();
        }
    }

    private interface CleanUp {
        void run() throws IOException, InterruptedException;
    }

    /** Cleans up in a thread that no client interrupts, and then passes the turn on. */
    private Thread cleanUp(CleanUp work) {
        return Thread.ofVirtual().name("build-clean-up").start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "could not clean up after a build: {0}", e.toString());
            } finally {
                turn.release();
            }
        });
    }

    /** Empty if there is no cache. */
    public Optional<CacheUse> cacheUse() throws InterruptedException {
        var used = cache.lastUsed();
        return used.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new CacheUse(cache.bytes(), used.get(), turn.availablePermits() == 0, reserve.freeBytes()));
    }

    /** Removes the cache if no build uses it and {@code which} accepts it. Returns what was removed. */
    public Optional<CacheUse> prune(Predicate<CacheUse> which) throws IOException, InterruptedException {
        if (!turn.tryAcquire()) {
            return Optional.empty();
        }
        try {
            var use = cacheUse().filter(which);
            if (use.isPresent()) {
                cache.remove(newJob());
            }
            return use;
        } finally {
            turn.release();
        }
    }
}
