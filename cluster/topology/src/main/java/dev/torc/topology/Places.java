package dev.torc.topology;

/** The {@link Place} of each node's current process. */
@FunctionalInterface
public interface Places {
    Places NONE = node -> Place.NONE;

    /** Returns {@link Place#NONE} for a process that has told no place. */
    Place of(Node node);

    /** Returns whether two nodes run on one machine. Their addresses decide unless both have named their machine. */
    default boolean shareMachine(Node first, Node second) {
        String one = of(first).machine();
        String other = of(second).machine();
        return one.isEmpty() || other.isEmpty() ? first.host().equals(second.host()) : one.equals(other);
    }
}
