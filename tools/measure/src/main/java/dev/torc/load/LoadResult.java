package dev.torc.load;

/**
 * The measurements of a run.
 *
 * @param elapsedNanos from the first request to the last reply
 * @param clientCpuNanos processor time of this process during the run; it shows whether the client was the bottleneck
 * @param unsent requests that became due but were never sent, because the server was slower than the rate
 */
record LoadResult(Tally tally, long elapsedNanos, long clientCpuNanos, long unsent) {

    double perSecond(long requests) {
        return elapsedNanos == 0 ? 0 : requests * 1e9 / elapsedNanos;
    }

    /** Returns how much of one core the client used, in percent. */
    double clientCpuPercent() {
        return elapsedNanos == 0 ? 0 : clientCpuNanos * 100.0 / elapsedNanos;
    }
}
