package dev.muster.api.service;

import dev.muster.api.Latencies;

/**
 * Counts requests by their latency. A bucket is one millisecond wide up to 16 ms, and then an eighth of a doubling, so a
 * percentile is off by about 6 % at most. The last bucket also has everything above two minutes. One thread at a time.
 */
public final class LatencyHistogram {
    private static final int PER_DOUBLING = 8;
    private static final int BUCKETS = 120;

    /** No proxy answers this many between two heartbeats. A broken agent must not make a sum infinite. */
    private static final float MAX_REQUESTS = 1e9f;

    private final float[] requests = new float[BUCKETS];

    /** Adds a request that stands for that many. */
    public void add(long millis, double weight) {
        int shift = Math.max(0, Long.numberOfLeadingZeros(PER_DOUBLING) - Long.numberOfLeadingZeros(millis));
        requests[Math.clamp((long) shift * PER_DOUBLING + (millis >> shift), 0, BUCKETS - 1)] += (float) weight;
    }

    /** Adds a share of the requests, from 0 to 1. Entries that make no sense are left out. */
    public LatencyHistogram add(Latencies more, double share) {
        for (int i = 0; i < Math.min(more.getBucketsCount(), more.getRequestsCount()); i++) {
            int bucket = more.getBuckets(i);
            float count = more.getRequests(i);
            if (bucket >= 0 && bucket < BUCKETS && count > 0 && count <= MAX_REQUESTS) {
                requests[bucket] += (float) (count * share);
            }
        }
        return this;
    }

    public static LatencyHistogram of(Latencies latencies) {
        return new LatencyHistogram().add(latencies, 1);
    }

    public Latencies toMessage() {
        var message = Latencies.newBuilder();
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (requests[bucket] > 0) {
                message.addBuckets(bucket).addRequests(requests[bucket]);
            }
        }
        return message.build();
    }

    /** The milliseconds within which that percentage of the requests were answered; NaN without requests. */
    public double percentile(int percent) {
        double total = 0;
        for (float count : requests) {
            total += count;
        }
        double left = total * percent / 100;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (requests[bucket] > 0 && left <= requests[bucket]) {
                int shift = Math.max(0, bucket / PER_DOUBLING - 1);
                long lowest = (long) (bucket - shift * PER_DOUBLING) << shift;
                return lowest + ((1L << shift) - 1) / 2.0;
            }
            left -= requests[bucket];
        }
        return Double.NaN;
    }
}
