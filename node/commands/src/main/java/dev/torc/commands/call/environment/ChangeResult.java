package dev.torc.commands.call.environment;

import dev.torc.protocol.reply.Reply;

/** The reply to a command that changes {@link Definitions}. */
public sealed interface ChangeResult {
    record Ok() implements ChangeResult {}

    record Count(long value) implements ChangeResult {}

    record Name(String value) implements ChangeResult {}

    /** @param error begins with its code, such as {@code ERR} */
    record Failure(String error) implements ChangeResult {}

    static ChangeResult ok() {
        return new Ok();
    }

    default void writeTo(Reply reply) {
        switch (this) {
            case Ok _ -> reply.ok();
            case Count(long value) -> reply.integer(value);
            case Name(String value) -> reply.bulk(value);
            case Failure(String error) -> reply.error(error);
        }
    }
}
