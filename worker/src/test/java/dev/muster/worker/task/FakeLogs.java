package dev.muster.worker.task;

import com.google.protobuf.ByteString;
import dev.muster.api.Driver;
import dev.muster.api.LogStream;
import dev.muster.worker.log.ContainerLogs;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.log.LogLine;
import dev.muster.worker.log.LogQuery;
import dev.muster.worker.log.LogSink;
import dev.muster.worker.log.ship.LogOrigin;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Logs in memory: a test writes lines, and ends them. */
public final class FakeLogs implements ContainerLogs {
    private static final class Log {
        final Map<String, String> attributes;
        final List<LogLine> lines = new ArrayList<>();

        Log(Map<String, String> attributes) {
            this.attributes = attributes;
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<String, Log> logs = new HashMap<>();
    final Map<String, Driver> drivers = new HashMap<>();

    public void write(String containerId, LogStream stream, String text) {
        write(containerId, stream, text, Instant.ofEpochSecond(1));
    }

    public void write(String containerId, LogStream stream, String text, Instant time) {
        lock.lock();
        try {
            var log = logs.get(containerId);
            log.lines.add(
                    new LogLine(time, stream, ByteString.copyFromUtf8(text), log.attributes, 0, LogLine.Role.NONE));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public boolean has(String containerId) {
        lock.lock();
        try {
            return logs.containsKey(containerId);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Optional<Path> file(String containerId) {
        return Optional.empty();
    }

    @Override
    public Optional<String> prepare(String containerId, Driver driver, LogOrigin origin) {
        lock.lock();
        try {
            drivers.put(containerId, driver);
            logs.put(containerId, new Log(origin.attributes()));
            return Optional.of("file:///log/" + containerId);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void remove(String containerId) {
        lock.lock();
        try {
            logs.remove(containerId);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void read(String containerId, LogQuery query, LogSink sink) throws InterruptedException {
        int next = 0;
        boolean caughtUp = false;
        while (true) {
            LogLine line;
            lock.lockInterruptibly();
            try {
                var log = logs.get(containerId);
                if (log == null) {
                    throw new LogFailure(LogFailure.Kind.NOT_FOUND, "no log of container " + containerId);
                }
                if (query.follow() && !caughtUp && next >= log.lines.size()) {
                    caughtUp = true;
                    sink.caughtUp();
                }
                while (query.follow() && next >= log.lines.size()) {
                    changed.await();
                }
                if (next >= log.lines.size()) {
                    return;
                }
                line = log.lines.get(next++);
            } finally {
                lock.unlock();
            }
            boolean wanted = line.stream() == LogStream.LOG_STDERR ? query.stderr() : query.stdout();
            if (wanted && !sink.accept(line)) {
                return;
            }
        }
    }

    @Override
    public void close() {}

    @Override
    public void watch(String containerId, Consumer<String> problem) {
        problem.accept("");
    }
}
