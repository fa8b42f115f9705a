/**
 * Scatter-gather for commands and searches that concern all shards. The receiving node forwards them to every primary,
 * and reports any that did not confirm.
 */
@NullMarked
package dev.torc.messaging.shards;

import org.jspecify.annotations.NullMarked;
