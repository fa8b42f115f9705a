@NullMarked
package dev.torc.app.kubernetes;

import org.jspecify.annotations.NullMarked;
