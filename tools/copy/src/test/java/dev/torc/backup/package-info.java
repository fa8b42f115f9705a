/** Tests of backups. */
@NullMarked
package dev.torc.backup;

import org.jspecify.annotations.NullMarked;
