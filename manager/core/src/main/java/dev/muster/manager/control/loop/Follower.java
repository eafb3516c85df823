package dev.muster.manager.control.loop;

import dev.muster.api.Durations;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.label.FollowSpec;
import dev.muster.manager.control.follow.CommitDeploys;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.service.LoginResolver;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.control.service.SharedResolver;
import dev.muster.manager.control.stack.Stacks;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ChangedServices;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.FollowedStacks;
import dev.muster.manager.state.Proposer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Starts the checks of tags and repositories that are due, on the leader. Only the times of checks are in memory: a new
 * leader checks everything once, and a check that finds nothing new writes nothing. One thread makes the passes.
 */
public final class Follower {
    private static final System.Logger LOG = System.getLogger(Follower.class.getName());
    private static final Duration PASS_INTERVAL = Duration.ofSeconds(1);
    private static final Duration GIT_INTERVAL = Duration.ofMinutes(1);

    /** Limits the work that callers of a webhook can cause. */
    private static final Duration WEBHOOK_INTERVAL = Duration.ofSeconds(5);

    /** So that a short outage does not cost a daily check a day. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    /** Each may hold a commit in memory. */
    private static final int GIT_THREADS = 4;

    private static final int TAG_THREADS = 8;

    private record Followed(Service service, TagUpdates.Tag tag, Duration interval) {}

    private final TagUpdates tags;
    private final CommitDeploys commits;
    private final Checks<TagUpdates.Tag> tagChecks;
    private final Checks<String> staleErrors;
    private final Checks<String> gitChecks;
    private final Map<String, Followed> services = new HashMap<>();
    private final Map<String, Service> unfollowed = new HashMap<>();
    private ClusterState seen = ClusterState.EMPTY;

    /** @param threads makes an executor with that many threads */
    public Follower(
            Proposer proposer,
            ClusterStates states,
            ImageResolver images,
            Git git,
            RandomGenerator random,
            IntFunction<Executor> threads) {
        var clock = git.clock();
        var transactions = new Transactions(proposer, states, images.signatures(), clock);
        var registries = new SharedResolver(new LoginResolver(images, states, proposer, clock), states, clock);
        var pins = new ImagePins(registries);
        this.tags = new TagUpdates(transactions, new Services(transactions, pins, clock, random), registries);
        this.commits = new CommitDeploys(transactions, new Stacks(transactions, pins, clock, random), git, clock);
        this.tagChecks = new Checks<>(threads.apply(TAG_THREADS), clock);
        this.staleErrors = new Checks<>(threads.apply(1), clock);
        this.gitChecks = new Checks<>(threads.apply(GIT_THREADS), clock);
    }

    /** Runs until the term closes. */
    public static void begin(LeaderTerm term, ImageResolver images, Git git, SecureRandom random) {
        var follower = new Follower(term.proposer(), term.states(), images, git, random, count -> {
            var pool = Executors.newFixedThreadPool(
                    count, Thread.ofVirtual().name("follow-check").factory());
            term.<AutoCloseable>own(pool::shutdownNow);
            return pool;
        });
        term.repeat("follow", PASS_INTERVAL, () -> {
            try {
                follower.pass(term.states().current());
                return true;
            } catch (RejectedExecutionException _) {
                // The term has closed during the pass.
                return false;
            }
        });
    }

    public void pass(ClusterState state) {
        if (state.featureLevel() < FeatureLevel.V0_1_0) {
            return;
        }
        for (var id : ChangedServices.written(seen, state)) {
            services.remove(id);
            unfollowed.remove(id);
            state.service(id).filter(service -> !service.getPendingDelete()).ifPresent(this::add);
        }
        seen = state;
        var byTag = services.values().stream().collect(Collectors.groupingBy(Followed::tag));
        tagChecks.keep(byTag.keySet());
        byTag.forEach((tag, followers) -> tagChecks.startIfDue(
                tag,
                followers.stream()
                        .map(Followed::interval)
                        .reduce(Durations::min)
                        .orElseThrow(),
                () -> tags.check(tag, followers.stream().map(Followed::service).toList())));
        staleErrors.keep(unfollowed.keySet());
        unfollowed.forEach((id, service) -> staleErrors.startIfDue(id, RETRY_INTERVAL, () -> tags.store(service, "")));
        gitChecks.keep(state.objects(Kind.KIND_FOLLOWED_STACK).keySet());
        for (var stack : FollowedStacks.all(state)) {
            gitChecks.startIfDue(
                    stack.getId(),
                    stack.getCheckRequested() ? WEBHOOK_INTERVAL : GIT_INTERVAL,
                    () -> commits.check(stack.getId()));
        }
    }

    private void add(Service service) {
        boolean failed = !service.getFollow().getError().isEmpty();
        var follow = FollowSpec.of(service.getSpec());
        if (follow.isPresent()) {
            var tag = new TagUpdates.Tag(follow.get().tag().familiar(), Services.auth(service.getSpec()));
            var interval = follow.get().interval();
            services.put(
                    service.getId(),
                    new Followed(service, tag, failed ? Durations.min(interval, RETRY_INTERVAL) : interval));
        } else if (failed) {
            unfollowed.put(service.getId(), service);
        }
    }

    /** Runs at most one check for a key at a time, with a pause after each. */
    private static final class Checks<K> {
        private final Executor threads;
        private final InstantSource clock;
        private final Set<K> running = ConcurrentHashMap.newKeySet();
        private final Map<K, Instant> ended = new ConcurrentHashMap<>();

        Checks(Executor threads, InstantSource clock) {
            this.threads = threads;
            this.clock = clock;
        }

        void keep(Set<K> keys) {
            ended.keySet().retainAll(keys);
        }

        void startIfDue(K key, Duration pause, Runnable check) {
            if (running.contains(key)) {
                return;
            }
            var last = ended.get(key);
            // The clock may have been set back.
            if (last == null || Duration.between(last, clock.instant()).abs().compareTo(pause) >= 0) {
                running.add(key);
                threads.execute(() -> run(key, check));
            }
        }

        private void run(K key, Runnable check) {
            try {
                check.run();
            } catch (ControlFailure e) {
                LOG.log(System.Logger.Level.INFO, "the check of a tag or repository was not stored: {0}", e.text());
            } finally {
                ended.put(key, clock.instant());
                running.remove(key);
            }
        }
    }
}
