/**
 * Keys over HTTP: values of all types as JSON, search, prefixes that take most memory, and invalidation of many keys
 * with a preview.
 */
@NullMarked
package dev.torc.console.keys;

import org.jspecify.annotations.NullMarked;
