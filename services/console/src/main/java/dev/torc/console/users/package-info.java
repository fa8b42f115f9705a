/**
 * Users of the servers who are logged in at the console, and the commands that they send. All commands run with the
 * rights of their user, so the servers decide what is allowed.
 */
@NullMarked
package dev.torc.console.users;

import org.jspecify.annotations.NullMarked;
