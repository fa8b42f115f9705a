package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.values.json.JsonException;

/** Attaches the commands on JSON documents. */
public final class JsonCommands {
    private JsonCommands() {}

    /** A handler that has its event loop's {@link Documents}. */
    @FunctionalInterface
    private interface Handler {
        void run(Call call, Documents documents);
    }

    public static void register(CommandRegistry.Builder commands) {
        MemoryNeed need = call -> Documents.of(call).need();
        commands.on("json.get", handler(GetCommands::get))
                .on("json.mget", handler(GetCommands::mGet))
                .on("json.set", need, handler(SetCommands::set))
                .on("json.mset", need, handler(SeveralDocuments::mSet))
                .on("json.merge", need, handler(MergePatch::merge))
                .on("json.del", handler(Removals::delete))
                .on("json.forget", handler(Removals::delete))
                .on("json.clear", handler(Removals::clear))
                .on("json.numincrby", handler(Arithmetic.ADD::run))
                .on("json.nummultby", handler(Arithmetic.MULTIPLY::run))
                .on("json.numpowby", handler(Arithmetic.RAISE::run))
                .on("json.toggle", handler(Changes::toggle))
                .on("json.strappend", need, handler(Changes::appendText))
                .on("json.arrappend", need, handler(Changes::append))
                .on("json.arrinsert", need, handler(Changes::insert))
                .on("json.arrpop", handler(Changes::pop))
                .on("json.arrtrim", handler(Changes::trim))
                .on("json.arrindex", handler(Queries::index))
                .on("json.arrlen", handler(Queries::arrayLength))
                .on("json.strlen", handler(Queries::stringLength))
                .on("json.objlen", handler(Queries::objectLength))
                .on("json.objkeys", handler(Queries::names))
                .on("json.type", handler(Queries::type))
                .on("json.resp", handler(Queries::resp))
                .on("json.debug|memory", handler(Queries::memory));
    }

    /** Lets a handler fail after it has begun its reply, and frees its buffers. */
    private static CommandHandler handler(Handler handler) {
        return OpaqueValues.handler(call -> {
            Documents documents = Documents.of(call);
            long mark = call.reply().mark();
            try {
                handler.run(call, documents);
            } catch (CommandException e) {
                call.reply().truncate(mark);
                throw e;
            } catch (JsonException e) {
                call.reply().truncate(mark);
                throw JsonErrors.of(e);
            } finally {
                documents.clear();
            }
        });
    }
}
