package dev.torc.app;

import static dev.torc.nodes.ServerAddress.withoutLogins;

import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an invalid command line: what is wrong, the command's synopsis, and where its help is. */
final class WrongArguments implements IParameterExceptionHandler {
    private WrongArguments() {}

    /** Sets this handler for a command and its subcommands. */
    static CommandLine explainedBy(CommandLine line) {
        return line.setParameterExceptionHandler(new WrongArguments())
                .registerConverter(int.class, number(Integer::valueOf, "a whole number"))
                .registerConverter(long.class, number(Long::valueOf, "a whole number"))
                .registerConverter(Long.class, number(Long::valueOf, "a whole number"))
                .registerConverter(double.class, number(Double::valueOf, "a number"));
    }

    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        String name = command.getCommandSpec().qualifiedName();
        if (wrong instanceof UnmatchedArgumentException unknown) {
            err.println(name + ": unknown: " + withoutLogins(String.join(" ", unknown.getUnmatched())));
            Optional<String> elsewhere = find(command, unknown.getUnmatched().getFirst());
            elsewhere.ifPresent(found -> err.println("Did you mean: " + found + "?"));
            if (elsewhere.isEmpty() && !UnmatchedArgumentException.printSuggestions(wrong, err)) {
                err.print(command.getHelp().fullSynopsis());
            }
        } else {
            err.println(name + ": " + withoutLogins(String.valueOf(wrong.getMessage())));
            err.print(command.getHelp().fullSynopsis());
        }
        err.println("For details: " + name + " --help");
        err.flush();
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    /** Finds a subcommand of this name at any level, such as {@code torc cluster status} for {@code torc status}. */
    private static Optional<String> find(CommandLine from, String name) {
        CommandLine root = from.getCommandSpec().root().commandLine();
        return Stream.concat(Stream.of(root), root.getSubcommands().values().stream())
                .map(parent -> parent.getSubcommands().get(name))
                .filter(Objects::nonNull)
                .map(found -> found.getCommandSpec().qualifiedName())
                .findFirst();
    }

    private static <T> ITypeConverter<T> number(ITypeConverter<T> parser, String expected) {
        return text -> {
            try {
                return parser.convert(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' (expected: " + expected + ")");
            }
        };
    }
}
