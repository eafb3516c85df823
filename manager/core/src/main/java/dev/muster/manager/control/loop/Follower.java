package dev.muster.manager.control.loop;

import dev.muster.api.Durations;
import dev.muster.api.Service;
import dev.muster.api.label.FollowSpec;
import dev.muster.manager.control.follow.CommitDeploys;
import dev.muster.manager.control.git.GitServers;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.service.LoginResolver;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.control.service.SharedResolver;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.control.stack.Stacks;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.state.ChangedServices;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.query.FollowedStacks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Checks followed tags and repositories, on the leader. The times of checks are not stored: a new leader checks
 * everything once, and a check that finds nothing new writes nothing.
 */
public final class Follower implements LeaderJob {

    private static final Duration GIT_INTERVAL = Duration.ofMinutes(1);

    /** Limits the work that callers of a webhook can cause. */
    private static final Duration WEBHOOK_INTERVAL = Duration.ofSeconds(5);

    /** So that a short outage does not cost a daily check a day. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    /** Each may hold a commit in memory. */
    private static final Lane REPOSITORIES = new Lane("repositories", 4);

    private static final Lane TAGS = new Lane("tags", 8);
    private static final Lane OLD_ERRORS = new Lane("old errors", 1);

    private record Followed(Service service, TagUpdates.Tag tag, Duration interval) {}

    private final TagUpdates tags;
    private final CommitDeploys commits;

    private final Map<String, Followed> services = new HashMap<>();
    private final Map<String, Service> unfollowed = new HashMap<>();
    private ClusterState seen = ClusterState.EMPTY;

    public Follower(
            Proposer proposer,
            ClusterStates states,
            ImageResolver images,
            GitServers git,
            Sops sops,
            InstantSource clock,
            RandomGenerator random) {
        var transactions = new Transactions(proposer, states, images.signatures(), clock);
        var registries = new SharedResolver(new LoginResolver(images, states, proposer, clock), states, clock);
        var pins = new ImagePins(registries);
        this.tags = new TagUpdates(transactions, new Services(transactions, pins, clock, random), registries);
        this.commits = new CommitDeploys(transactions, new Stacks(transactions, pins, clock, random), git, sops, clock);
    }

    @Override
    public String name() {
        return "follow";
    }

    @Override
    public List<Work> plan(ClusterState state, Instant now, Runs runs) {
        for (var id : ChangedServices.written(seen, state)) {
            services.remove(id);
            unfollowed.remove(id);
            state.service(id).filter(service -> !service.getPendingDelete()).ifPresent(this::add);
        }
        seen = state;
        var work = new ArrayList<Work>();
        services.values().stream().collect(Collectors.groupingBy(Followed::tag)).forEach((tag, all) -> {
            var interval =
                    all.stream().map(Followed::interval).reduce(Durations::min).orElseThrow();
            var followers = all.stream().map(Followed::service).toList();
            work.add(check(tag, TAGS, interval, () -> tags.check(tag, followers)));
        });
        unfollowed.forEach((id, service) ->
                work.add(check("service " + id, OLD_ERRORS, RETRY_INTERVAL, () -> tags.store(service, ""))));
        for (var stack : FollowedStacks.all(state)) {
            var interval = stack.getCheckRequested() ? WEBHOOK_INTERVAL : GIT_INTERVAL;
            work.add(check("stack " + stack.getId(), REPOSITORIES, interval, () -> commits.check(stack.getId())));
        }
        return work;
    }

    private static Work check(Object key, Lane lane, Duration interval, Runnable check) {
        return new Work(key, lane, Instant.EPOCH, interval, () -> {
            try {
                check.run();
            } catch (ControlFailure e) {
                throw new NotStored(e.text());
            }
        });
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
}
