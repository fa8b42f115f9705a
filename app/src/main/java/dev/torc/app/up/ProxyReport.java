package dev.torc.app.up;

import dev.torc.app.process.ChildStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells the operator what the proxy's status reveals. */
final class ProxyReport {
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Notices notices;
    private final LongSupplier nowNs;
    private long evictedClients;
    private long nextWarningNs;

    ProxyReport(Notices notices, LongSupplier nowNs) {
        this.notices = notices;
        this.nowNs = nowNs;
        nextWarningNs = nowNs.getAsLong();
    }

    void update(ChildStatus status) {
        notices.rejectedFiles(Part.PROXY, status.rejection());
        // The proxy has logged these itself.
        notices.quietProblem("ports", status.problems().isEmpty() ? null : String.join("\n", status.problems()));
        if (status.evictedClients() > evictedClients && nowNs.getAsLong() - nextWarningNs >= 0) {
            nextWarningNs = nowNs.getAsLong() + WARNING_INTERVAL_NS;
            notices.log("Warning: the proxy is disconnecting clients whose requests or replies exceed its memory."
                    + " Raise --memory, or set --proxy 'memory MB'.");
        }
        evictedClients = status.evictedClients();
    }
}
