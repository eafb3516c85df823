package dev.muster.worker.task;

import dev.muster.api.AttachContainersResponse.Answer;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.Reason.Code;
import dev.muster.host.Sleep;
import dev.muster.host.StateLock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The overlay attachments that stand-alone containers need. After each change, the session sends all of them to a
 * manager, so that no address stays allocated if a message or this process is lost. Thread-safe.
 */
public final class RequiredAttachments {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** A commit takes milliseconds. Without managers, a container's end must not be held up for long. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    private final StateLock lock = new StateLock();

    /** The requests, oldest first, each with the manager's answer. */
    private final Map<ContainerAttachment, Optional<Answer>> attachments = new LinkedHashMap<>();

    private long version;

    /** The newest version that a manager has stored. */
    private long confirmed;

    /** How many sessions report. One that has ended may not have noticed it yet. */
    private int sessions;

    private volatile String lastError = "this node is not in a swarm, or cannot reach a manager";

    /**
     * Sets all attachments that a container's run needs from now on. If it gives one up during a session, this waits until
     * the manager has stored that: a user may remove the network as soon as the container is gone.
     */
    public void set(String run, List<ContainerAttachment> wanted) {
        try (var _ = lock.hold()) {
            boolean fewer =
                    attachments.keySet().removeIf(request -> request.getRun().equals(run) && !wanted.contains(request));
            int before = attachments.size();
            wanted.forEach(request -> attachments.putIfAbsent(request, Optional.empty()));
            change(() -> fewer || attachments.size() > before);
            if (fewer) {
                long released = version;
                lock.await(() -> sessions == 0 || confirmed >= released, RELEASE_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void change(BooleanSupplier change) {
        lock.update(() -> version += change.getAsBoolean() ? 1 : 0);
    }

    /** Requests an attachment, and waits until a manager has granted it. */
    Answer acquire(ContainerAttachment request, Duration timeout) throws InterruptedException {
        change(() -> attachments.putIfAbsent(request, Optional.empty()) == null);
        try (var _ = lock.holdInterruptibly()) {
            lock.await(() -> attachments.getOrDefault(request, Optional.empty()).isPresent(), timeout);
            var answer = attachments
                    .getOrDefault(request, Optional.empty())
                    .orElseThrow(() -> TaskFailure.temporary(
                            Code.NETWORK_FAILED,
                            "could not attach to network " + request.getPlace().getNetworkId() + ": " + lastError));
            if (!answer.getRefusal().isEmpty()) {
                throw TaskFailure.fatal(Code.NETWORK_FAILED, answer.getRefusal());
            }
            return answer;
        }
    }

    /**
     * Keeps a manager informed until the thread is interrupted.
     *
     * @param managerHasSome whether the manager stores attachments of this node, perhaps for containers that have ended
     */
    public void report(boolean managerHasSome, Function<List<ContainerAttachment>, List<Answer>> manager)
            throws InterruptedException {
        lock.update(() -> sessions++);
        try {
            reportAfter(managerHasSome ? -1 : 0, manager);
        } finally {
            lock.update(() -> sessions--);
        }
    }

    private void reportAfter(long known, Function<List<ContainerAttachment>, List<Answer>> manager)
            throws InterruptedException {
        long reported = known;
        while (true) {
            var update = after(reported);
            try {
                var answers = manager.apply(update.wanted());
                change(() -> {
                    for (int i = 0; i < answers.size(); i++) {
                        attachments.replace(update.wanted().get(i), Optional.of(answers.get(i)));
                    }
                    confirmed = Math.max(confirmed, update.version());
                    return false;
                });
                reported = update.version();
            } catch (RuntimeException e) {
                // Do not end the session: the tasks of services work without these attachments.
                lastError = String.valueOf(e.getMessage());
                Sleep.interruptibly(RETRY_PAUSE);
            }
        }
    }

    private record Update(long version, List<ContainerAttachment> wanted) {}

    private Update after(long reported) throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            lock.await(() -> version != reported);
            return new Update(version, List.copyOf(attachments.keySet()));
        }
    }
}
