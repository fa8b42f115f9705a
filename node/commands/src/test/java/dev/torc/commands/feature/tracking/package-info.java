@NullMarked
package dev.torc.commands.feature.tracking;

import org.jspecify.annotations.NullMarked;
