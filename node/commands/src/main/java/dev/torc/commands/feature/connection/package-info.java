/** Commands about connections and the server's clients. */
@NullMarked
package dev.torc.commands.feature.connection;

import org.jspecify.annotations.NullMarked;
