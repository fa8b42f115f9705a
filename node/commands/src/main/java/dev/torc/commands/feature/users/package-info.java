/**
 * ACL users and permissions. {@link dev.torc.commands.feature.users.Users} holds the users, and
 * {@link dev.torc.commands.feature.users.PermissionCheck} checks each command before it runs.
 */
@NullMarked
package dev.torc.commands.feature.users;

import org.jspecify.annotations.NullMarked;
