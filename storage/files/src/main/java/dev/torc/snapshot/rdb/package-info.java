/**
 * Redis's RDB format, version 10, as redis-server 7.0 writes it, and the payloads of DUMP. Everything works on memory
 * outside the heap and allocates nothing per entry. {@code docs/format/rdb.md} describes the layout. Every length is
 * checked before it is used: damaged input never makes a reader touch memory outside its window.
 */
@NullMarked
package dev.torc.snapshot.rdb;

import org.jspecify.annotations.NullMarked;
