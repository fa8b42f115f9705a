package dev.torc.commands.call.environment;

import java.util.function.LongConsumer;

/**
 * A replica's miss of a shielded key, which its primary has to count.
 *
 * @param key in Latin-1
 * @param isEarly whether the key exists, and its reader is to refresh it
 * @param atMs when it happened, by the boot-time clock
 * @param patienceMs how long the reader's reply may wait for the primary; 0 if it has left already
 * @param onLoadTime gets the primary's reply: how many milliseconds such loads take, or 0
 */
public record ReplicaMiss(int db, String key, boolean isEarly, long atMs, long patienceMs, LongConsumer onLoadTime) {}
