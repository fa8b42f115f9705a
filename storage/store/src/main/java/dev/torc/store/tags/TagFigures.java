package dev.torc.store.tags;

/**
 * What invalidations have done so far, and what they take now.
 *
 * @param invalidated tags that were invalidated
 * @param hits those of them that entries may have had
 * @param used tags that entries may have now
 * @param remembered invalidated tags that are kept for values on their way
 * @param dropped invalidated tags that were dropped early for lack of memory
 * @param voidedLeases leases whose value was refused only because of that
 * @param refusedValues values of other regions that were dropped only because of that
 * @param replacedNumbers wrong numbers of invalidations that came with entries or from other servers
 * @param bytes memory of all tables of tags
 */
public record TagFigures(
        long invalidated,
        long hits,
        long used,
        long remembered,
        long dropped,
        long voidedLeases,
        long refusedValues,
        long replacedNumbers,
        long bytes) {}
