@NullMarked
package dev.torc.commands.feature.users;

import org.jspecify.annotations.NullMarked;
