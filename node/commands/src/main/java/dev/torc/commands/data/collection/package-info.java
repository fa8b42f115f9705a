/** What the collection commands share: scans, random members, and blocking on the first non-empty key. */
@NullMarked
package dev.torc.commands.data.collection;

import org.jspecify.annotations.NullMarked;
