/** The commands on JSON documents: their replies, and how they meet the features of a cache. */
@NullMarked
package dev.torc.commands.data.json;

import org.jspecify.annotations.NullMarked;
