package dev.muster.manager.simulation.faults;

import dev.muster.api.GenericResource;
import dev.muster.api.Kind;
import dev.muster.api.LogEntry;
import dev.muster.api.Node;
import dev.muster.api.Resources;
import dev.muster.api.Service;
import dev.muster.api.SessionRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.monitoring.loop.Notifier;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Bugs that are planted on purpose. For each rule there is at least one bug that breaks it sooner or later. */
enum PlantedBug implements Plant {
    /** A clone seems to have its node's address, and so passes for a host that has rebooted. */
    CLONE_AS_REBOOT(Rule.CLONES) {
        @Override
        public SessionRequest ofClone(SessionRequest request) {
            return request.toBuilder().clearAddressMissing().build();
        }
    },

    /** An order that has met a problem is not resumed. */
    NO_SECOND_ATTEMPT(Rule.CERTIFICATES) {
        @Override
        public LeaderJob job(LeaderJob job) {
            return RewritingJob.without(job, "retries");
        }
    },
    /** Tags are not checked. */
    NO_TAG_CHECKS(Rule.FOLLOWING) {
        @Override
        public LeaderJob job(LeaderJob job) {
            return RewritingJob.without(job, "tags");
        }
    },
    /** Repositories are not checked. */
    NO_GIT_CHECKS(Rule.FOLLOWING) {
        @Override
        public LeaderJob job(LeaderJob job) {
            return RewritingJob.without(job, "repositories");
        }
    },
    /** Logins are not checked. */
    NO_LOGIN_CHECKS(Rule.LOGINS) {
        @Override
        public LeaderJob job(LeaderJob job) {
            return RewritingJob.without(job, "checks");
        }
    },
    /** Work starts although its key is running. */
    FORGOTTEN_KEYS(Rule.ONE_RUN) {
        @Override
        public LeaderJob job(LeaderJob job) {
            return RewritingJob.withNewKeys(job);
        }
    },
    /** A request that has failed counts as delivered. */
    IGNORED_FAILURE(Rule.NOTIFICATIONS) {
        @Override
        public Notifier.Webhook webhook(Notifier.Webhook webhook) {
            return (secret, text) -> {
                var _ = webhook.post(secret, text);
                return Optional.empty();
            };
        }
    },
    /** The newest message of a request comes first. */
    REVERSED_MESSAGES(Rule.NOTIFICATIONS) {
        @Override
        public Notifier.Webhook webhook(Notifier.Webhook webhook) {
            return (secret, text) ->
                    webhook.post(secret, String.join("\n", text.lines().toList().reversed()));
        }
    },
    /** One of three members, or two of five, are taken for a majority. */
    SMALL_MAJORITY(Rule.ONE_LOG) {
        @Override
        public int majority(int members) {
            return members / 2;
        }
    },
    /** A change is acknowledged as soon as the leader has it in its own log. */
    EARLY_ACKNOWLEDGEMENT(Rule.ACKNOWLEDGED) {
        @Override
        public boolean acknowledgesEarly() {
            return true;
        }
    },
    /** The removal of a service is accepted and changes nothing. */
    SERVICE_STAYS(Rule.ACKNOWLEDGED) {
        @Override
        public ClusterReducer.Applied reduce(ClusterState state, LogEntry entry, long term) {
            var applied = ClusterReducer.apply(state, entry, term);
            var kept = new ClusterStateBuilder(applied.state());
            for (var id : applied.touched().ids(Kind.KIND_SERVICE)) {
                applied.state()
                        .service(id)
                        .filter(Service::getPendingDelete)
                        .ifPresent(service -> kept.put(
                                service.toBuilder().setPendingDelete(false).build()));
            }
            return new ClusterReducer.Applied(kept.build(), applied.verdicts(), applied.touched());
        }
    },
    /** The removal of a node likewise. */
    NODE_STAYS(Rule.ACKNOWLEDGED) {
        @Override
        public ClusterReducer.Applied reduce(ClusterState state, LogEntry entry, long term) {
            var applied = ClusterReducer.apply(state, entry, term);
            var kept = new ClusterStateBuilder(applied.state());
            for (var id : applied.touched().ids(Kind.KIND_NODE)) {
                if (applied.state().node(id).isEmpty()) {
                    state.node(id).ifPresent(kept::put);
                }
            }
            return new ClusterReducer.Applied(kept.build(), applied.verdicts(), applied.touched());
        }
    },
    /** A manager answers from the state it has, without asking whether that is behind. */
    STALE_READS(Rule.READS) {
        @Override
        public boolean readsLocally() {
            return true;
        }
    },
    /** A loop makes a second task for a slot in which one runs. */
    SECOND_TASK(Rule.SLOTS) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return Stream.concat(loops.stream(), Stream.of(new Doubling())).toList();
        }
    },
    /** What is to wait for another's end is started at once. */
    NO_WAIT(Rule.CONTAINERS) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return loops.stream()
                    .map(loop -> loop.name().equals("start") ? new StartingAtOnce() : loop)
                    .toList();
        }
    },
    /** A task that ran is observed as starting when it is written again. */
    BACKWARDS(Rule.FORWARD) {
        @Override
        public ClusterReducer.Applied reduce(ClusterState state, LogEntry entry, long term) {
            var applied = ClusterReducer.apply(state, entry, term);
            return applied.touched().ids(Kind.KIND_TASK).stream()
                    .flatMap(id -> state.tasks().containsKey(id) ? applied.state().task(id).stream() : Stream.empty())
                    .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                    .filter(task ->
                            state.task(task.getId()).orElseThrow().getStatus().getState() == TaskState.TASK_RUNNING)
                    .findFirst()
                    .map(task -> new ClusterReducer.Applied(
                            new ClusterStateBuilder(applied.state())
                                    .put(observed(task, TaskState.TASK_STARTING))
                                    .build(),
                            applied.verdicts(),
                            applied.touched()))
                    .orElse(applied);
        }
    },
    /** The allocator gives all tasks of a network the same address. */
    SAME_ADDRESS(Rule.ADDRESSES) {
        @Override
        Task allocated(Task task) {
            var same = task.toBuilder();
            same.getNetworksBuilderList().forEach(attached -> attached.setAddress("10.7.7.7/24"));
            return same.build();
        }
    },
    /** The allocator gives all services the same port. */
    SAME_PORT(Rule.PORTS) {
        @Override
        Service allocated(Service service) {
            var same = service.toBuilder();
            same.getEndpointBuilder().getPortsBuilderList().forEach(port -> port.setPublishedPort(30_000));
            return same.build();
        }
    },
    /** A loop gives a job one task more. */
    EXTRA_JOB_TASK(Rule.JOBS) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return Stream.concat(loops.stream(), Stream.of(new Hurrying())).toList();
        }
    },
    /** The scheduler treats the memory of one node as unlimited. */
    ENDLESS_MEMORY(Rule.MEMORY) {
        @Override
        void deceive(Resources.Builder resources, boolean endless) {
            resources.setMemoryBytes(endless ? Long.MAX_VALUE : 300L << 20);
        }
    },
    /** The scheduler treats the CPUs of one node as unlimited. */
    ENDLESS_CPUS(Rule.CPUS) {
        @Override
        void deceive(Resources.Builder resources, boolean endless) {
            resources.setNanoCpus(endless ? Long.MAX_VALUE : 800_000_000);
        }
    },
    /** The scheduler treats the counted resources of one node as unlimited. */
    ENDLESS_RESOURCES(Rule.GENERIC_RESOURCES) {
        @Override
        void deceive(Resources.Builder resources, boolean endless) {
            resources.getGenericBuilderList().stream()
                    .filter(GenericResource.Builder::hasDiscrete)
                    .forEach(one -> one.setDiscrete(endless ? Integer.MAX_VALUE : 4));
        }
    },
    /** The scheduler gives all tasks the same named resource. */
    SAME_DEVICE(Rule.NAMED_RESOURCES) {
        @Override
        Task scheduled(Task task) {
            var same = task.toBuilder();
            same.getAssignedResourcesBuilderList().stream()
                    .filter(GenericResource.Builder::hasNamed)
                    .forEach(one -> one.setNamed("gpu-a"));
            return same.build();
        }
    },
    /** The scheduler takes all nodes for amd64. */
    ONE_ARCHITECTURE(Rule.PLATFORMS) {
        @Override
        Node seen(Node node) {
            var seen = node.toBuilder();
            seen.getDescriptionBuilder().getPlatformBuilder().setArchitecture("x86_64");
            return seen.build();
        }
    },
    /** Every leadership tells agents that it is the first. */
    ONE_TERM(Rule.GENERATIONS) {
        @Override
        public long toldTerm(long term) {
            return 1;
        }
    },
    /** A loop is missing. */
    NO_START(Rule.CONVERGENCE) {
        @Override
        public List<ControlLoop> loops(List<ControlLoop> loops) {
            return loops.stream().filter(loop -> !loop.name().equals("start")).toList();
        }
    };

    private final Rule rule;

    PlantedBug(Rule rule) {
        this.rule = rule;
    }

    /** The rule that this bug breaks. */
    Rule rule() {
        return rule;
    }

    Task allocated(Task task) {
        return task;
    }

    Service allocated(Service service) {
        return service;
    }

    Task scheduled(Task task) {
        return task;
    }

    /**
     * Changes what the scheduler takes a node to have.
     *
     * @param endless for one node; the others have too little for most tasks then, so that the one fills up
     */
    void deceive(Resources.Builder resources, boolean endless) {}

    Node seen(Node node) {
        var seen = node.toBuilder();
        deceive(seen.getDescriptionBuilder().getResourcesBuilder(), node.getId().equals("worker1"));
        return seen.build();
    }

    @Override
    public List<ControlLoop> loops(List<ControlLoop> loops) {
        return loops.stream()
                .map(loop -> switch (loop.name()) {
                    case "allocator" -> new RewritingLoop(loop, this::allocated, this::allocated);
                    case "scheduler" ->
                        new RewritingLoop(
                                DeceivedLoop.aboutNodes(loop, this::seen), this::scheduled, service -> service);
                    default -> loop;
                })
                .toList();
    }

    private static Task observed(Task task, TaskState state) {
        var changed = task.toBuilder();
        changed.getStatusBuilder().setState(state);
        return changed.build();
    }

    /** Makes a second task beside one that runs. */
    private static final class Doubling implements ControlLoop {
        @Override
        public String name() {
            return "doubling";
        }

        @Override
        public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
            for (var service : state.services().values()) {
                boolean stopsFirst = service.getSpec().getUpdate().getOrder() == UpdateConfig.Order.STOP_FIRST;
                for (var slot : SlotTasks.all(state, service)) {
                    if (stopsFirst && slot.living().size() == 1 && slot.slot().number() > 0) {
                        return Decision.propose(new ChangeSetBuilder(now, name())
                                .create(NewTasks.of(service, random, now)
                                        .setSlot(slot.slot().number())
                                        .build()));
                    }
                }
            }
            return Decision.NOTHING;
        }
    }

    /** Begins another task of a job while one is under way. */
    private static final class Hurrying implements ControlLoop {
        @Override
        public String name() {
            return "hurrying";
        }

        @Override
        public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
            for (var service : state.services().values()) {
                var tasks = StateRules.underWay(state, service);
                if (Mode.of(service) == Mode.REPLICATED_JOB && tasks == StateRules.mostAtOnce(service)) {
                    return Decision.propose(new ChangeSetBuilder(now, name())
                            .create(NewTasks.of(service, random, now)
                                    .setSlot(77)
                                    .build()));
                }
            }
            return Decision.NOTHING;
        }
    }

    /** Lets every task start that waits. An old task that still runs is told to stop at the same time. */
    private static final class StartingAtOnce implements ControlLoop {
        @Override
        public String name() {
            return "start";
        }

        @Override
        public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
            var decision = Decision.NOTHING;
            for (var task : state.taskQueries().tasksDesired(TaskState.TASK_READY)) {
                if (TaskStates.ended(task)) {
                    continue;
                }
                var changes = new ChangeSetBuilder(now, name()).update(NewTasks.desire(task, TaskState.TASK_RUNNING));
                state.task(task.getReplaces())
                        .filter(StopFirst::waits)
                        .ifPresent(old -> changes.update(NewTasks.desire(old, TaskState.TASK_SHUTDOWN)));
                decision = decision.with(changes.build());
            }
            return decision;
        }
    }
}
