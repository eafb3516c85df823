package dev.muster.worker.log;

/** Takes log lines one by one. */
@FunctionalInterface
public interface LogSink {

    /** May block: the reader waits. Returning false ends the reading. */
    boolean accept(LogLine line) throws InterruptedException;

    /** Called once while following: the lines that existed have been passed on, and only new ones will come. */
    default void caughtUp() {}
}
