/** The shield's rules with their figures, and where more would help. All commands run as the user. */
@NullMarked
package dev.torc.console.shield;

import org.jspecify.annotations.NullMarked;
