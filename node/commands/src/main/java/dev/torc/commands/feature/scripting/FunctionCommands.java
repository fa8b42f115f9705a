package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The subcommands of FUNCTION. */
final class FunctionCommands {
    private FunctionCommands() {}

    static void load(Call call) {
        for (int i = 2; i < call.count() - 1; i++) {
            if (!call.is(i, "replace")) {
                throw new CommandException("ERR Unknown option given: " + call.text(i));
            }
        }
        boolean replaces = call.count() > 3;
        String source = call.text(call.count() - 1);
        String name = Library.nameIn(source);
        String exists = "ERR Library '" + name + "' already exists";
        boolean isTaken = !replaces && LoadedLibraries.of(call).library(name) != null;
        if (isTaken && !mayBeRepeated(call)) {
            throw new CommandException(exists); // Redis says so before it looks at the code
        }
        Library library = ScriptMachine.of(call).load(source);
        change(call, draft -> {
            if (!replaces && draft.isInTheWay(library)) {
                throw new CommandException(exists);
            }
            draft.put(library);
            return new ChangeResult.Name(name);
        });
    }

    /** Makes a change for the server and its replicas, or for its whole cluster, and replies. */
    private static void change(Call call, LibraryDraft.Edit edit) {
        Libraries libraries = Libraries.of(call.server());
        libraries.store.change(call, libraries.edit(edit, mayBeRepeated(call)));
    }

    /**
     * Whether the client may send the same change to each primary, as cluster clients and shared connections of proxies
     * do. On a connection that it lends, a proxy sends the change to one.
     */
    private static boolean mayBeRepeated(Call call) {
        return call.showsCluster() && !call.client().isLentByProxy() && ClusterChange.isNeeded(call.server());
    }

    static void delete(Call call) {
        String name = call.text(2);
        change(call, draft -> draft.delete(name) ? ChangeResult.ok() : new Failure("ERR Library not found"));
    }

    static void flush(Call call) {
        if (call.count() > 3) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "FUNCTION"));
        }
        if (call.count() == 3 && !call.is(2, "sync") && !call.is(2, "async")) {
            throw new CommandException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        SharedLuaState.of(call.server()).json(ScriptKind.FUNCTION).reset();
        change(call, draft -> {
            draft.clear();
            return ChangeResult.ok();
        });
    }

    // ---- what there is

    static void list(Call call) {
        boolean withCode = false;
        String pattern = null;
        for (int i = 2; i < call.count(); i++) {
            if (!withCode && call.is(i, "withcode")) {
                withCode = true;
            } else if (pattern == null && call.is(i, "libraryname")) {
                if (++i == call.count()) {
                    throw new CommandException("ERR library name argument was not given");
                }
                pattern = call.text(i);
            } else {
                throw new CommandException("ERR Unknown argument " + call.text(i));
            }
        }
        String wanted = pattern;
        Collection<Library> found = LoadedLibraries.of(call).all().stream()
                .filter(library -> wanted == null || Glob.matches(wanted, library.name(), true))
                .toList();
        call.reply().array(found.size());
        for (Library library : found) {
            describe(call.reply(), library, withCode);
        }
    }

    private static void describe(Reply reply, Library library, boolean withCode) {
        reply.map(withCode ? 4 : 3);
        reply.field("library_name", library.name());
        reply.field("engine", "LUA");
        reply.bulk("functions");
        reply.array(library.functions().size());
        for (Function function : library.functions().values()) {
            reply.map(3);
            reply.field("name", function.name());
            reply.bulk("description");
            reply.bulkOrNull(function.description());
            reply.bulk("flags");
            reply.set(function.flags().size());
            function.flags().forEach(flag -> reply.simple(flag.text()));
        }
        if (withCode) {
            reply.field("library_code", library.source());
        }
    }

    static void stats(Call call) {
        ScriptRun.Slow running = RunningScripts.of(call.server()).slow();
        if (running != null && running.kind() == ScriptKind.SCRIPT) {
            throw new CommandException(running.kind().busyError());
        }
        LoadedLibraries libraries = LoadedLibraries.of(call);
        Reply reply = call.reply();
        reply.map(2);
        reply.bulk("running_script");

        if (running == null) {
            reply.nullValue();
        } else {
            reply.map(3);
            reply.field("name", running.name());
            reply.bulk("command");
            reply.texts(running.command());
            reply.field("duration_ms", (call.server().nanoTime() - running.startNs()) / 1_000_000);
        }
        reply.bulk("engines");
        reply.map(1);
        reply.bulk("LUA");
        reply.map(2);
        reply.field("libraries_count", libraries.all().size());
        reply.field("functions_count", libraries.functionCount());
    }

    // ---- dumps

    static void dump(Call call) {
        call.reply()
                .bulk(DumpPayload.ofFunctions(LoadedLibraries.of(call).all().stream()
                        .map(Library::source)
                        .toList()));
    }

    static void restore(Call call) {
        boolean flushes = call.count() == 4 && call.is(3, "flush");
        boolean replaces = call.count() == 4 && call.is(3, "replace");
        if (call.count() > 4) {
            call.reply().error(Errors.wrongSubcommandArity(call.text(1), "FUNCTION"));
        } else if (call.count() == 4 && !flushes && !replaces && !call.is(3, "append")) {
            call.reply().error("ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        } else if (!DumpPayload.isIntact(call.address(2), call.length(2))) {
            call.reply().error("ERR DUMP payload version or checksum are wrong");
        } else {
            restore(call, flushes, replaces);
        }
    }

    /** Adds all libraries, or none if one is wrong. */
    private static void restore(Call call, boolean flushes, boolean replaces) {
        try {
            List<Library> added = new ArrayList<>();
            for (String text : DumpPayload.functions(call.address(2), call.length(2))) {
                added.add(ScriptMachine.of(call).load(text));
            }
            change(call, draft -> {
                if (flushes) {
                    draft.clear();
                }
                for (Library library : added) {
                    if (!replaces && draft.isInTheWay(library)) {
                        throw new CommandException("ERR Library " + library.name() + " already exists");
                    }
                    draft.put(library);
                }
                return ChangeResult.ok();
            });
        } catch (RdbFormatException e) {
            call.reply().error("ERR failed loading functions payload: " + e.getMessage());
        }
    }
}
