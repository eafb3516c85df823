package dev.muster.manager.node.usage;

/** What is recorded of a service in each step. Only those that say so include its canaries. */
public enum Measure {
    /** Per second. */
    REQUESTS(0),
    /** Per second. */
    ERRORS(1),
    /** The median latency, in milliseconds. */
    P50(2),
    /** The 95th percentile of the latency, in milliseconds. */
    P95(3),
    /** The cores that the average task uses. */
    CPU(4),
    /** The cores that the busiest task uses. */
    MAX_CPU(5),
    /** The bytes that the average task uses. */
    MEMORY(6),
    /** The bytes that the largest task uses. */
    MAX_MEMORY(7),
    CANARY_REQUESTS(8),
    CANARY_ERRORS(9),
    CANARY_P95(10),
    CANARY_CPU(11),
    CANARY_MEMORY(12);

    static final int COUNT = values().length;

    /** Managers exchange it, so it never changes. */
    final int number;

    Measure(int number) {
        this.number = number;
    }
}
