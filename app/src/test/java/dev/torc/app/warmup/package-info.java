@NullMarked
package dev.torc.app.warmup;

import org.jspecify.annotations.NullMarked;
