package dev.muster.worker.runtime.containerd;

import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.ResourceText;
import dev.muster.host.RunningProgram;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pauses and resumes containers. A freeze must end also if this process dies or hangs, so a small process waits beside
 * each one, and then resumes the container with containerd's own command. Thread-safe.
 */
final class Pauses implements AutoCloseable {
    /** Its input ends with this process. A pause that was under way gets a second to take effect. */
    private static final String GUARD = ResourceText.of(Pauses.class, "resume-later.sh");

    private final ContainerTasks tasks;
    private final CommandStarts commands;
    private final ContainerdConfig config;
    private final Map<String, RunningProgram> guards = new ConcurrentHashMap<>();

    Pauses(ContainerTasks tasks, CommandStarts commands, ContainerdConfig config) {
        this.tasks = tasks;
        this.commands = commands;
        this.config = config;
    }

    void pause(String containerId) {
        try {
            commands.close(containerId);
            tasks.pause(containerId);
        } finally {
            commands.open(containerId);
        }
    }

    void freeze(String containerId) {
        commands.close(containerId);
        var guard = new Program("sh", "-c", GUARD, config.socket().toString(), config.namespace(), containerId)
                .outputTo(Path.of("/dev/null"))
                .outliveDaemon();
        try {
            guards.put(containerId, guard.start());
        } catch (ProgramFailure e) {
            throw RuntimeFailure.internal("cannot pause container " + containerId, e);
        }
        tasks.pause(containerId);
    }

    void resume(String containerId) {
        try {
            tasks.resume(containerId);
        } finally {
            Optional.ofNullable(guards.remove(containerId)).ifPresent(RunningProgram::close);
            commands.open(containerId);
        }
    }

    /** Containers that are still frozen go on in a moment. */
    @Override
    public void close() {
        for (var guard : guards.values()) {
            try {
                guard.input().close();
            } catch (IOException _) {
                // It has ended already.
            }
        }
    }
}
