package dev.torc.topology;

/** A manager's question to a node. Each is answered with a {@link Pulse}, and may come twice. */
public sealed interface Question {
    /** @param topologyEpoch newest epoch that the manager knows, in case the node has missed it */
    record Pulse(long topologyEpoch) implements Question {}

    /**
     * Asks a primary to give its lease back as soon as the successor has everything.
     *
     * @param epoch epoch of the primary; in another epoch the question has no effect
     * @param successor process of an in-sync replica
     */
    record HandOver(long epoch, String successor) implements Question {}

    /**
     * Asks a primary to commit its successor's lease itself, as soon as the successor has everything. Writes then wait
     * for no manager.
     *
     * @param requestVersion version of the operator's request, which the same commit deletes; -1 if there is none
     */
    record Appoint(long epoch, String successor, int requestVersion) implements Question {}

    /** Writes one line: {@code torc-question 1}, the kind and the fields. */
    default byte[] encode() {
        String text = switch (this) {
            case Pulse pulse -> Fields.line("pulse", pulse.topologyEpoch());
            case HandOver asked -> Fields.line("hand-over", asked.epoch(), asked.successor());
            case Appoint asked -> Fields.line("appoint", asked.epoch(), asked.successor(), asked.requestVersion());
        };
        return Fields.value("torc-question", 1, text);
    }

    /** @throws MalformedException if the value is not a question */
    static Question decode(byte[] value) {
        Fields fields = Fields.ofValue(value, "torc-question", 1);
        String kind = fields.name("kind");
        Question question = switch (kind) {
            case "pulse" -> new Pulse(fields.number("epoch", 0, Long.MAX_VALUE));
            case "hand-over" -> new HandOver(fields.number("epoch", 0, Long.MAX_VALUE), fields.name("successor"));
            case "appoint" ->
                new Appoint(fields.number("epoch", 0, Long.MAX_VALUE), fields.name("successor"), (int)
                        fields.number("request's version", -1, Integer.MAX_VALUE));
            default -> throw new MalformedException("unknown question '" + kind + "'");
        };
        return fields.end(question);
    }
}
