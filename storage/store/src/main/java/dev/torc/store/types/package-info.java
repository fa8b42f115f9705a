/**
 * One class for each type of value. {@link dev.torc.store.types.ValueType} describes a type to code other than its
 * commands: names, the format level, validation, digests, and the commands that build a value. The store itself needs
 * only the {@link dev.torc.values.Kind} of a collection.
 */
@NullMarked
package dev.torc.store.types;

import org.jspecify.annotations.NullMarked;
