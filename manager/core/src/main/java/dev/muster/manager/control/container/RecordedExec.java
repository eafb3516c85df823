package dev.muster.manager.control.container;

import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.channel.CallFailure;
import dev.muster.host.Sleep;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Records the start and the end of a command in a container, with the user, the task and the command.
 */
final class RecordedExec {
    private static final System.Logger LOG = System.getLogger(Execs.class.getName());
    private static final int END_ATTEMPTS = 5;
    private static final Duration END_PAUSE = Duration.ofSeconds(2);

    private final Transactions transactions;
    private final Actor actor;
    private final AuditSubject task;
    private final String what;
    private final AtomicBoolean over = new AtomicBoolean();

    private RecordedExec(Transactions transactions, Actor actor, AuditSubject task, String what) {
        this.transactions = transactions;
        this.actor = actor;
        this.task = task;
        this.what = what;
    }

    /** @throws ControlFailure if it cannot be recorded: then nothing may run */
    static RecordedExec begin(Transactions transactions, ClusterState state, Task task, ExecOrder order) {
        var actor = CurrentActor.current().orElseGet(Actor::getDefaultInstance);
        var subject = subject(task);
        var what = "exec by " + actor.getName()
                + (actor.getAddress().isEmpty() ? "" : " from " + actor.getAddress()) + " in " + subject.getName()
                + " (task "
                + task.getId() + " on " + NodeName.of(state, task.getNodeId()) + ")" + ": " + Execs.describe(order);
        var record = new RecordedExec(transactions, actor, subject, what);
        record.note("Exec", Execs.describe(order), "");
        record.log("begins");
        return record;
    }

    /** The task as the subject of an audit entry. */
    static AuditSubject subject(Task task) {
        return AuditSubject.newBuilder()
                .setKind(Kind.KIND_TASK)
                .setType(task.getServiceId().isEmpty() ? "container" : "")
                .setId(task.getId())
                .setName(
                        task.getServiceId().isEmpty()
                                ? task.getServiceName()
                                : task.getServiceName() + "."
                                        + (task.getSlot() == 0
                                                ? task.getNodeId()
                                                : Long.toUnsignedString(task.getSlot())))
                .build();
    }

    private void note(String action, String detail, String result) {
        transactions.note(AuditEntry.newBuilder()
                .setAction(action)
                .addSubjects(task)
                .setDetail(detail)
                .setResult(result)
                .build());
    }

    private void log(String event) {
        LOG.log(System.Logger.Level.INFO, "{0}: {1}", what, event);
    }

    /**
     * Only the first call counts. Does not wait for the audit entry, because the calling thread may be unable to block.
     */
    private void ended(String how, String why) {
        if (over.compareAndSet(false, true)) {
            log(how + why);
            Thread.ofVirtual()
                    .name("exec-record")
                    .start(() -> CurrentActor.as(actor, () -> {
                        noteEnd(how);
                        return over;
                    }));
        }
    }

    /** Commands often end because the leader is lost, and then the first attempt fails too. */
    private void noteEnd(String how) {
        for (int attempt = 1; attempt <= END_ATTEMPTS; attempt++) {
            try {
                note("ExecEnd", "", how);
                return;
            } catch (ControlFailure e) {
                if (attempt == END_ATTEMPTS || !Sleep.trySleep(END_PAUSE)) {
                    LOG.log(System.Logger.Level.WARNING, "the end of a command is not recorded: {0}", e.text());
                    return;
                }
            }
        }
    }

    /** Opens the command, and records how it ends. */
    Conversation<ExecInput, ExecOutput> follow(Supplier<Conversation<ExecInput, ExecOutput>> opening) {
        Conversation<ExecInput, ExecOutput> node;
        try {
            node = opening.get();
        } catch (RuntimeException e) {
            ended("not run", ": " + e.getMessage());
            throw e;
        }
        return new Conversation<>() {
            private boolean failed;

            @Override
            public void send(ExecInput message) throws IOException {
                node.send(message);
            }

            @Override
            public Optional<ExecOutput> next() throws IOException {
                var output = failed ? Optional.<ExecOutput>empty() : receive();
                output.filter(ExecOutput::hasEnd).map(ExecOutput::getEnd).ifPresent(end -> ended(code(end), why(end)));
                return output;
            }

            // Clients learn of a failed call as of a command that could not be started.
            private Optional<ExecOutput> receive() throws IOException {
                try {
                    return node.next();
                } catch (CallFailure e) {
                    failed = true;
                    var end = ExecEnd.newBuilder().setExitCode(1).setError(e.text());
                    return Optional.of(ExecOutput.newBuilder().setEnd(end).build());
                }
            }

            @Override
            public void end() {
                node.end();
            }

            @Override
            public void close() {
                node.close();
                ended("broken off", "");
            }
        };
    }

    private static String code(ExecEnd end) {
        return "ended with code " + end.getExitCode();
    }

    private static String why(ExecEnd end) {
        return end.getError().isEmpty() ? "" : ": " + end.getError();
    }
}
