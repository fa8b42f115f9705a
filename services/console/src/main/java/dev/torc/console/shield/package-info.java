/** Shield rules, statistics and suggestions. All commands run as the user. */
@NullMarked
package dev.torc.console.shield;

import org.jspecify.annotations.NullMarked;
