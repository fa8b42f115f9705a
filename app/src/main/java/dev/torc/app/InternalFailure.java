package dev.torc.app;

import dev.torc.nodes.ServerAddress;
import dev.torc.terminal.VisibleText;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports an exception that no command expects as a failure of Torc, with its causes and without passwords. */
final class InternalFailure implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult arguments) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        PrintWriter err = command.getErr();
        err.println(
                command.getCommandSpec().qualifiedName() + ": internal error. Please report it with the lines below:");
        trace.toString()
                .replace("\t", "    ")
                .lines()
                .map(ServerAddress::withoutLogins)
                .map(VisibleText::of)
                .forEach(err::println);
        err.flush();
        return command.getCommandSpec().exitCodeOnExecutionException();
    }
}
