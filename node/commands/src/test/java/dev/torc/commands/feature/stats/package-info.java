@NullMarked
package dev.torc.commands.feature.stats;

import org.jspecify.annotations.NullMarked;
