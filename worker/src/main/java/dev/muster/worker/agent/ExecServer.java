package dev.muster.worker.agent;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.ExecStarted;
import dev.muster.api.Reason.Code;
import dev.muster.api.container.ContainerIds;
import dev.muster.rpc.Conversation;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.ContainerEvents;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs commands in containers. A command ends with its call, unless its client has detached. Thread-safe. */
final class ExecServer {
    /** The limit for concurrent commands. Each costs three threads. */
    static final int MAX = 64;

    /** The exit code that shells use for a command that cannot be run. */
    private static final int CANNOT_RUN = 126;

    private static final int NO_SUCH_COMMAND = 127;

    private final ContainerRuntime runtime;
    private final HostEvents events;
    private final Function<String, Optional<AssignedTask>> tasks;
    private final LongSupplier nanoClock;
    private final Semaphore permits = new Semaphore(MAX);

    /**
     * @param tasks finds a task, or a stand-alone container in that form, by its container's id
     */
    ExecServer(
            ContainerRuntime runtime,
            HostEvents events,
            Function<String, Optional<AssignedTask>> tasks,
            LongSupplier nanoClock) {
        this.runtime = runtime;
        this.events = events;
        this.tasks = tasks;
        this.nanoClock = nanoClock;
    }

    /** Returns when the command has ended. */
    void handle(ExecOrder order, Conversation<ExecOutput, ExecInput> caller) throws IOException, InterruptedException {
        caller.send(ExecOutput.newBuilder().setEnd(run(order, caller)).build());
    }

    private ExecEnd run(ExecOrder order, Conversation<ExecOutput, ExecInput> manager)
            throws IOException, InterruptedException {
        if (!permits.tryAcquire()) {
            return failure(1, "this node is already running " + MAX + " commands in containers: stop one of them");
        }
        try {
            var id = ContainerIds.of(order.getTask());
            var task = tasks.apply(id);
            var publisher = task.map(found -> new ContainerEvents(events, found));
            Map<String, String> attributes = new HashMap<>();
            if (!order.getExecId().isEmpty()) {
                attributes.put("execID", order.getExecId());
            }
            // Without the arguments, which may hold passwords: viewers see events too.
            publisher.ifPresent(one -> one.publish("exec_create: " + order.getCommand(0), attributes));
            try (var command = runtime.begin(id, command(order, task), order.getInput())) {
                manager.send(ExecOutput.newBuilder()
                        .setStarted(ExecStarted.newBuilder()
                                .setTaskId(order.getTask())
                                .setPid(command.pid()))
                        .build());
                publisher.ifPresent(one -> one.publish("exec_start: " + order.getCommand(0), attributes));
                var end = new ExecStreams(command, manager, order, nanoClock).run();
                attributes.put("exitCode", Integer.toString(end.getExitCode()));
                publisher.ifPresent(one -> one.publish("exec_die", attributes));
                return end;
            }
        } catch (RuntimeFailure e) {
            return failure(code(e), String.valueOf(e.getMessage()));
        } finally {
            permits.release();
        }
    }

    private static ExecCommand command(ExecOrder order, Optional<AssignedTask> task) {
        return new ExecCommand(
                order.getCommandList(),
                order.getEnvList(),
                Optional.of(order.getUser()).filter(user -> !user.isEmpty()),
                task.flatMap(AssignedTask::revision)
                        .map(known -> known.getTask().getContainer())
                        .orElse(ContainerSpec.getDefaultInstance())
                        .getGroupsList(),
                Optional.of(order.getDirectory()).filter(directory -> !directory.isEmpty()),
                order.getTerminal() ? Optional.of(ExecStreams.screen(order.getSize())) : Optional.empty());
    }

    private static int code(RuntimeFailure failure) {
        if (failure.kind() != RuntimeFailure.Kind.INVALID) {
            return 1;
        }
        return failure.reason().getCode() == Code.COMMAND_NOT_FOUND ? NO_SUCH_COMMAND : CANNOT_RUN;
    }

    private static ExecEnd failure(int code, String why) {
        return ExecEnd.newBuilder().setExitCode(code).setError(why).build();
    }
}
