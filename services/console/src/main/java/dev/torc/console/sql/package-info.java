/** SQL over the keys, with the rights of the user who asks. */
@NullMarked
package dev.torc.console.sql;

import org.jspecify.annotations.NullMarked;
