@NullMarked
package dev.torc.commands.feature.pubsub;

import org.jspecify.annotations.NullMarked;
