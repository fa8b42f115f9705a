package dev.torc.manager;

import java.io.IOException;

/** Thrown when a node refuses a command because it does not know its cluster's users yet. */
public final class UsersUnknownException extends IOException {
    UsersUnknownException(IOException refusal) {
        super("it takes no commands until it knows the cluster's users: see its log", refusal);
    }
}
