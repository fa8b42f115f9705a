package dev.torc.terminal;

import java.io.IOException;

/**
 * A mistake in a command's options. The message says what is wrong and what is expected. Any other
 * {@link IllegalArgumentException} that ends a command is a failure of Torc.
 */
public final class UsageException extends IllegalArgumentException {
    /** Makes something of options, and does no other work. */
    public interface Parser<T> {
        T parse() throws IOException;
    }

    public UsageException(String message) {
        super(message);
    }

    public UsageException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Runs a parser that does not know the command line, and takes its {@link IllegalArgumentException} for a mistake
     * in the options.
     *
     * @param prefix stands before the parser's message: the option's name and a blank, or nothing
     */
    public static <T> T checking(String prefix, Parser<T> parser) throws IOException {
        try {
            return parser.parse();
        } catch (IllegalArgumentException e) {
            throw new UsageException(prefix + e.getMessage(), e);
        }
    }
}
