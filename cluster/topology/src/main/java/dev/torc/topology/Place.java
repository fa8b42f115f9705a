package dev.torc.topology;

/**
 * Where a node's process runs, beyond its address and zone. Older versions refuse a registration with more fields, so
 * this is a separate value. A process writes it together with its registration, and never changes it.
 *
 * @param machine name of the machine, or an empty string if none was given
 * @param number the node's number from 0, such as its pod's, or {@link #NO_NUMBER}
 */
public record Place(String machine, int number) {
    public static final int NO_NUMBER = -1;

    /** The place of a process that has told none. */
    public static final Place NONE = new Place("", NO_NUMBER);

    private static final String KIND = "torc-place";

    public Place {
        if (!machine.isEmpty()) {
            Fields.checkedHost("machine", machine);
        }
    }

    public byte[] encode() {
        return Fields.value(KIND, 1, Fields.written(machine), number);
    }

    public static Place decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        return fields.end(
                new Place(fields.optionalHost("machine"), (int) fields.number("number", NO_NUMBER, Integer.MAX_VALUE)));
    }
}
