/** How commands treat compressed values. */
@NullMarked
package dev.torc.commands.compression;

import org.jspecify.annotations.NullMarked;
