/**
 * A cluster's users, functions and shield rules, which the managers keep under one version.
 *
 * <p>One value of the coordination tree, the {@code Head}, decides what they are. Any node changes it by
 * compare-and-set ({@code DefinitionTree}), so a change does not depend on any primary, and no failover can undo it.
 * Each node watches the head, keeps a copy on its disk ({@code StoredEdition}), and reports which version it has
 * ({@code AppliedVersions}). A client gets its reply when each node has its change or is known to have exited.
 *
 * <p>Format level 2 kept users and functions as metadata records ({@code Notes}) in each shard. These remain
 * authoritative until each primary has handed its own to the managers ({@code DefinitionImport}).
 * {@code ClusterDefinitions} connects the parts. docs/format/topology.md has the formats.
 */
@NullMarked
package dev.torc.member.definitions;

import org.jspecify.annotations.NullMarked;
