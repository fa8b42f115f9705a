/**
 * The command groups of the data types, one package each. A handler sees its call and the store. It may tell a feature
 * what happened, for example by an event. Package {@code collection} has the replies that several groups share.
 */
@NullMarked
package dev.torc.commands.data;

import org.jspecify.annotations.NullMarked;
