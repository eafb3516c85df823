package dev.muster.worker.agent;

import dev.muster.api.LogContext;
import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.PublishRequest;
import dev.muster.api.PublishResponse;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.log.LogMerge;
import dev.muster.api.log.LogRuns;
import dev.muster.host.StateLock;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.log.LogLine;
import dev.muster.worker.log.LogReader;
import dev.muster.worker.log.LogSink;
import dev.muster.worker.log.WholeLines;
import dev.muster.worker.task.AssignedTask;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One subscription: a thread per task reads the task's log into a bounded buffer, and one thread sends the buffered
 * lines, oldest first, whenever the call is ready. So a single line is sent immediately, and many lines are sent in
 * batches. A reader waits while its share of the buffer is full.
 */
final class LogSubscription implements AutoCloseable {
    private static final Logger LOG = System.getLogger(LogSubscription.class.getName());
    private static final int BATCH_BYTES = 64 * 1024;
    private static final int BUFFER_BYTES = 512 * 1024;
    private static final int MIN_SHARE_BYTES = 8 * 1024;

    /** The keep-alive interval. While a search finds nothing, empty requests keep the manager from timing out. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

    private final String id;
    private final LogSelector selector;
    private final LogOptions options;
    private final LogReader reader;
    private final Function<String, Optional<String>> rejection;
    private final RateLimit limit;
    private final Runnable ended;
    private final StateLock lock = new StateLock();

    // Guarded by the lock.
    private final Map<String, Thread> readers = new HashMap<>();
    private final Map<String, Condition> waiting = new HashMap<>();
    private final LogMerge buffer = new LogMerge();
    private final Deque<String> errors = new ArrayDeque<>();
    private boolean inOrder;
    private int lastBatchBytes;
    private int reading;
    private boolean closed;

    @Nullable
    private ClientCallStreamObserver<PublishRequest> call;

    @Nullable
    private Thread sender;

    /**
     * @param rejection given a task's id, returns why the task never started, if so
     * @param ended called when the subscription has ended by itself
     */
    LogSubscription(
            SubscriptionMessage message,
            LogReader reader,
            Function<String, Optional<String>> rejection,
            RateLimit limit,
            Runnable ended) {
        this.id = message.getId();
        this.selector = message.getSelector();
        this.options = message.getOptions();
        this.reader = reader;
        this.rejection = rejection;
        this.limit = limit;
        this.ended = ended;
    }

    LogSelector selector() {
        return selector;
    }

    void start(ManagerLink link, List<AssignedTask> tasks) {
        try (var _ = lock.hold()) {
            link.publish(new Answer());
            inOrder = options.getInOrder();
            tasks.forEach(task -> buffer.expect(task.id(), inOrder));
            tasks.forEach(this::read);
            sender = Thread.ofVirtual().name("log-" + id).start(this::send);
        }
    }

    /** Sends only the reason why no logs will follow. */
    void refuse(ManagerLink link, String reason) {
        link.publish(new Answer());
        var target = call;
        if (target != null) {
            target.onNext(PublishRequest.newBuilder()
                    .setSubscriptionId(id)
                    .setError(reason)
                    .setDone(true)
                    .build());
            target.onCompleted();
        }
    }

    /** Starts following the given tasks, except those that are already being read. */
    void join(List<AssignedTask> tasks) {
        if (!options.getFollow()) {
            return;
        }
        try (var _ = lock.hold()) {
            if (!closed) {
                tasks.forEach(this::read);
            }
        }
    }

    /** The caller holds the lock. */
    private void read(AssignedTask task) {
        if (readers.containsKey(task.id())) {
            return;
        }
        reading++;
        readers.put(task.id(), Thread.ofVirtual().name("log-" + task.id()).start(() -> readAll(task)));
    }

    private void readAll(AssignedTask task) {
        var context = LogContext.newBuilder()
                .setServiceId(task.task().getServiceId())
                .setNodeId(task.task().getNodeId())
                .setTaskId(task.id())
                .build();
        boolean again = false;
        try {
            var reason = rejection.apply(task.id());
            if (reason.isPresent()) {
                fail("task " + task.id() + " never started: " + reason.get());
            } else {
                var sink = sink(context);
                var whole = new WholeLines(sink);
                reader.read(
                        ContainerIds.of(task.id()),
                        TaskLogQuery.of(options, task.id()),
                        options.getInOrder() ? whole : sink);
                whole.flush();
            }
        } catch (LogFailure e) {
            // The task is not prepared yet: try again when its state changes.
            again = e.kind() == LogFailure.Kind.NOT_FOUND;
            if (!again) {
                fail("task " + task.id() + ": " + e.getMessage());
            }
        } catch (IllegalArgumentException e) {
            fail("task " + task.id() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "reading the log of task {0} was ended", task.id());
        }
        try (var _ = lock.hold()) {
            reading--;
            buffer.expect(task.id(), false);
            if (again) {
                readers.remove(task.id());
            }
            lock.signalAll();
        }
    }

    private LogSink sink(LogContext context) {
        return new LogSink() {
            @Override
            public boolean accept(LogLine line) throws InterruptedException {
                return take(context, line);
            }

            @Override
            public void caughtUp() {
                lock.update(() -> buffer.expect(context.getTaskId(), false));
            }
        };
    }

    private boolean take(LogContext context, LogLine line) throws InterruptedException {
        var message = LogMessage.newBuilder()
                .setContext(context)
                .setTimestamp(Timestamps.of(line.time()))
                .setStream(line.stream())
                .setLine(line.bytes())
                .putAllAttributes(line.attributes())
                .setPosition(line.position())
                .setNear(line.role().near())
                .setApart(line.role().apart())
                .build();

        try (var _ = lock.holdInterruptibly()) {
            var task = context.getTaskId();
            while (!closed && buffer.bytesOf(task) >= share()) {
                waiting.computeIfAbsent(task, _ -> lock.newCondition()).await();
            }
            if (closed) {
                return false;
            }
            boolean wasReady = buffer.isReady();
            buffer.add(task, message);
            if (!wasReady && buffer.isReady()) {
                lock.signalAll();
            }
            return true;
        }
    }

    private void fail(String error) {
        lock.update(() -> errors.addLast(error));
    }

    private int share() {
        return Math.max(MIN_SHARE_BYTES, BUFFER_BYTES / Math.max(1, reading));
    }

    /** Only readers with room for many lines are woken. Otherwise they would compete for every line. */
    private void wakeReaders() {
        for (var each = waiting.entrySet().iterator(); each.hasNext(); ) {
            var reader = each.next();
            if (buffer.bytesOf(reader.getKey()) <= share() / 2) {
                reader.getValue().signal();
                each.remove();
            }
        }
    }

    private void send() {
        try {
            boolean more = true;
            while (more) {
                limit.pass(lastBatchBytes);
                more = sendOnce();
            }
        } catch (InterruptedException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "log subscription {0} was ended: {1}", id, e.getMessage());
        } finally {
            close();
            ended.run();
        }
    }

    /** Sends the buffered lines as soon as the call is ready. False when there is nothing more to send. */
    private boolean sendOnce() throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            boolean keepAlive = false;
            while (!closed && !keepAlive && (nothingToSay() || !ready())) {
                boolean quiet = !lock.awaitSignal(KEEP_ALIVE);
                keepAlive = quiet && !options.getFollow() && ready();
            }
            var target = call;
            if (closed || target == null) {
                return false;
            }
            var request = PublishRequest.newBuilder().setSubscriptionId(id).addAllMessages(batch());
            if (!errors.isEmpty()) {
                request.setError(errors.removeFirst());
            }
            boolean done = buffer.bytes() == 0 && errors.isEmpty() && finished();
            inOrder &= buffer.expectsAny() || buffer.bytes() > 0;
            target.onNext(request.setDone(done).setInOrder(inOrder).build());
            if (done) {
                target.onCompleted();
                return false;
            }
            wakeReaders();
            return true;
        }
    }

    private boolean nothingToSay() {
        boolean caughtUp = inOrder && !buffer.expectsAny();
        return !buffer.isReady() && errors.isEmpty() && !finished() && !caughtUp;
    }

    private boolean finished() {
        return reading == 0 && !options.getFollow();
    }

    private boolean ready() {
        var target = call;
        return target != null && target.isReady();
    }

    private List<LogMessage> batch() {
        var batch = new ArrayList<LogMessage>();
        int size = 0;
        lastBatchBytes = 0;
        while (buffer.isReady() && size < BATCH_BYTES) {
            var message = buffer.take();
            size += LogMerge.bytes(message);
            lastBatchBytes += message.getLine().size();
            batch.add(message);
        }
        return LogRuns.shortened(batch);
    }

    @Override
    public void close() {
        try (var _ = lock.hold()) {
            if (closed) {
                return;
            }
            closed = true;
            readers.values().forEach(Thread::interrupt);
            lock.signalAll();
            if (sender != null && sender != Thread.currentThread()) {
                var target = call;
                if (target != null) {
                    target.cancel("closed", null);
                }
            }
        }
    }

    /** Receives the events of the gRPC call. */
    private final class Answer implements ClientResponseObserver<PublishRequest, PublishResponse> {
        @Override
        public void beforeStart(ClientCallStreamObserver<PublishRequest> started) {
            call = started;
            started.setOnReadyHandler(() -> lock.update(() -> {}));
        }

        @Override
        public void onNext(PublishResponse response) {}

        @Override
        public void onError(Throwable failure) {
            close();
        }

        @Override
        public void onCompleted() {
            close();
        }
    }
}
