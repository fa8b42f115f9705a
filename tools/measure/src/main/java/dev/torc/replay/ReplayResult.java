package dev.torc.replay;

import dev.torc.load.report.ErrorTexts;
import dev.torc.load.report.Latency;
import dev.torc.replay.workload.TraceRequest;

/** Counts the outcomes and latencies of a replay. */
final class ReplayResult {
    private long hits;
    private long requestedBytes;
    private long hitBytes;
    private long stores;
    private long elapsedNanos;
    private final Latency gets = new Latency();
    private final Latency sets = new Latency();
    private final Latency deletes = new Latency();
    private final ErrorTexts errors = new ErrorTexts();

    /** Counts the reply to a request of the workload. */
    void answer(TraceRequest request, boolean hit, long latencyNanos) {
        switch (request.operation()) {
            case FETCH, GET -> {
                requestedBytes += request.size();
                hits += hit ? 1 : 0;
                hitBytes += hit ? request.size() : 0;
                gets.record(latencyNanos);
            }
            case SET -> sets.record(latencyNanos);
            case DELETE -> deletes.record(latencyNanos);
        }
    }

    /** Counts the reply to a SET after a miss. */
    void store(long latencyNanos) {
        stores++;
        sets.record(latencyNanos);
    }

    void error(String text) {
        errors.add(text);
    }

    void elapsed(long nanos) {
        elapsedNanos = nanos;
    }

    /** Returns the number of answered GETs. */
    long requests() {
        return gets.count();
    }

    long hits() {
        return hits;
    }

    /** Returns the number of SETs after misses. */
    long stores() {
        return stores;
    }

    /** Returns the share of GETs that found a value, from 0 to 1. */
    double hitRatio() {
        return requests() == 0 ? 0 : (double) hits / requests();
    }

    /** Returns the share of the requested bytes that were found. */
    double byteHitRatio() {
        return requestedBytes == 0 ? 0 : (double) hitBytes / requestedBytes;
    }

    double elapsedSeconds() {
        return elapsedNanos / 1e9;
    }

    /** Returns the number of GETs, SETs and DELs in a second. */
    double operationsPerSecond() {
        return elapsedNanos == 0 ? 0 : (requests() + sets.count() + deletes.count()) / elapsedSeconds();
    }

    Latency getLatency() {
        return gets;
    }

    Latency setLatency() {
        return sets;
    }

    Latency deleteLatency() {
        return deletes;
    }

    ErrorTexts errors() {
        return errors;
    }
}
