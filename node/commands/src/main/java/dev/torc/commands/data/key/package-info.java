/** Commands on keys of any type, Redis's generic group. */
@NullMarked
package dev.torc.commands.data.key;

import org.jspecify.annotations.NullMarked;
