/**
 * CLUSTER, READONLY and READWRITE: what clients ask a node about its cluster. Nothing here changes the cluster; its
 * managers decide.
 */
@NullMarked
package dev.torc.commands.feature.cluster;

import org.jspecify.annotations.NullMarked;
