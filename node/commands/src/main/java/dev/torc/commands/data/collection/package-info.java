/**
 * What the commands on lists, sets, sorted sets and hashes share: scans, random members, waiting for the first filled
 * key.
 */
@NullMarked
package dev.torc.commands.data.collection;

import org.jspecify.annotations.NullMarked;
