package dev.torc.topology;

/**
 * A primary's word that a script keeps it from answering. It is written after each renewal of the lease meanwhile, and
 * expires with later renewals, so nobody has to delete it. It is no field of the lease, because older managers could
 * not read that.
 *
 * @param primary the primary's process
 */
public record BusyNote(String primary, int leaseVersion) {
    private static final String KIND = "torc-busy";

    /** Leaves time for the first answer after the script, although changes of the in-sync list also renew the lease. */
    private static final int VALID_RENEWALS = 4;

    public boolean excuses(Lease lease, int version) {
        return primary.equals(lease.primary()) && Math.abs(version - leaseVersion) <= VALID_RENEWALS;
    }

    public byte[] encode() {
        return Fields.value(KIND, 1, primary, leaseVersion);
    }

    /** @throws MalformedException if the value is not such a note */
    public static BusyNote decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        return fields.end(
                new BusyNote(fields.name("primary"), (int) fields.number("lease version", 0, Integer.MAX_VALUE)));
    }
}
