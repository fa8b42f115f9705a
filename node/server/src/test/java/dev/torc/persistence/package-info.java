@NullMarked
package dev.torc.persistence;

import org.jspecify.annotations.NullMarked;
