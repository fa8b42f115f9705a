package dev.torc.proxy.link;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the connections to nodes.
 *
 * @param user null for the nodes' default user
 * @param password null if the nodes need none
 * @param tls whether connections are encrypted
 * @param connectMs how long a node may take to accept a connection and to answer its first command
 * @param answerMs how long a node may be silent while it owes replies
 */
public record LinkSettings(
        @Nullable String user, @Nullable String password, boolean tls, long connectMs, long answerMs) {}
