package dev.torc.commands.call;

/** Which partitions are locked while a command runs. */
public enum Locking {
    /** No partition. The command uses no keys, or locks as it goes, as SCAN does. */
    NONE,
    /**
     * The partition of its only key. Such a command has one effect at most, which another may follow that only sets the
     * key's origin. The effects of the kinds below form one group of the journal.
     */
    KEY,
    /** The partitions of all keys among its arguments, in ascending order. The command is atomic over them. */
    KEYS,
    /**
     * The first partition, for a command that uses no keys. It runs before or after each command that has all
     * partitions, and each snapshot's cut. A transaction or script with it needs all partitions.
     */
    FIRST,
    /** All partitions. The command is atomic over all data. */
    ALL
}
