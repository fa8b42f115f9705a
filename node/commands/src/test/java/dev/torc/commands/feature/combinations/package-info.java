/** Tests of the table of keys that are used together. */
@NullMarked
package dev.torc.commands.feature.combinations;

import org.jspecify.annotations.NullMarked;
