/** Off-heap memory: raw access, system pages, size-class allocation with exact accounting, and compaction. */
@NullMarked
package dev.torc.memory;

import org.jspecify.annotations.NullMarked;
