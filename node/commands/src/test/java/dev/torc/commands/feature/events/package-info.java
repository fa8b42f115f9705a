@NullMarked
package dev.torc.commands.feature.events;

import org.jspecify.annotations.NullMarked;
