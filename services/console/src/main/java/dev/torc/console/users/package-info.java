/** Console sessions. Every command runs as the logged-in user, so the servers enforce permissions. */
@NullMarked
package dev.torc.console.users;

import org.jspecify.annotations.NullMarked;
