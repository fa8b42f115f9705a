@NullMarked
package dev.torc.commands.feature.memcached;

import org.jspecify.annotations.NullMarked;
