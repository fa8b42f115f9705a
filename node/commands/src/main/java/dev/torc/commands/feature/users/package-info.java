/**
 * Users and their rights to commands, keys and channels, and the command ACL.
 * {@link dev.torc.commands.feature.users.Users} has all users. {@link dev.torc.commands.feature.users.PermissionCheck}
 * checks each command before it runs.
 */
@NullMarked
package dev.torc.commands.feature.users;

import org.jspecify.annotations.NullMarked;
