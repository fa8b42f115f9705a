/**
 * One class for each type of value. {@link dev.torc.store.types.ValueType} tells what differs from type to type outside
 * the type's own commands: names, the format level, a check, the parts that digests sum up, and the commands that build
 * a value. The store itself needs only the {@link dev.torc.values.Kind} of a collection.
 */
@NullMarked
package dev.torc.store.types;

import org.jspecify.annotations.NullMarked;
