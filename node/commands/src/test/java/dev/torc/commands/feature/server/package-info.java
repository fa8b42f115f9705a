@NullMarked
package dev.torc.commands.feature.server;

import org.jspecify.annotations.NullMarked;
