/**
 * The matrix: each type of value ({@link dev.torc.acceptance.matrix.Type}) with each attribute
 * ({@link dev.torc.acceptance.matrix.Attribute}) goes through each path ({@link dev.torc.acceptance.matrix.DataPath}),
 * with and without an SSD. Afterwards it must answer like a server that went through no path. The only other outcomes
 * stand in {@link dev.torc.acceptance.matrix.Exemption}.
 *
 * <p>Servers are driven by commands and tools by their command lines, all in the test's process.
 */
@NullMarked
package dev.torc.acceptance.matrix;

import org.jspecify.annotations.NullMarked;
