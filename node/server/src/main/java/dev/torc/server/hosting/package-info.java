/**
 * The contract by which a proxy gives each client its own session at a cluster's only primary.
 *
 * <p>The proxy checks logins, and keeps each request until it is answered. It never parses a reply: the node reports
 * its <i>progress</i>, which is the number of requests whose output is complete. Pub/sub, MONITOR and CLIENT REPLY
 * therefore need no special handling.
 *
 * <p><b>A planned move.</b> When the topology changes, the proxy <i>recalls</i> the session. The node stops between two
 * requests, and the session <i>departs</i> with the commands that rebuild its state. The proxy replays those at the
 * next primary, closes the old session, and sends the unanswered requests again. Subscribers depart first, and the
 * others only when no subscriber is left, so no hosted client publishes while a subscriber is in transit.
 *
 * <p><b>A lost session.</b> The proxy sends the unanswered requests again, and says how many may have run. The next
 * primary repeats the reads among them, and answers the writes with UNCERTAIN. A client that may have missed a message,
 * or has part of a reply, is disconnected instead.
 *
 * <p>Within one process, {@link dev.torc.server.hosting.SessionHost} and {@link dev.torc.server.hosting.SessionPort}
 * call each other. Between processes, a {@link dev.torc.server.hosting.FrameLink} carries the same calls.
 */
@NullMarked
package dev.torc.server.hosting;

import org.jspecify.annotations.NullMarked;
