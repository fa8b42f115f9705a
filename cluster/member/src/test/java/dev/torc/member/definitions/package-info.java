/** Tests of what a node of a cluster has around its decisions. */
package dev.torc.member.definitions;
