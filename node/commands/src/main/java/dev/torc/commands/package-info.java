/**
 * Commands, in four parts:
 *
 * <pre>
 * execution   finds a command, checks it, locks, runs it, and serves who waits for its keys
 * data        the command groups: strings, hashes, lists and so on. They have no state beside the store
 * feature     what has state of its own, with its commands: users, publish/subscribe, scripts, regions
 * call        what a handler sees: its call, its client, the command's spec, the server's surroundings
 * </pre>
 *
 * <p>All parts use {@code call}, and none uses {@code execution}. Nothing here uses the network or starts a thread;
 * time and randomness are injected.
 */
@NullMarked
package dev.torc.commands;

import org.jspecify.annotations.NullMarked;
