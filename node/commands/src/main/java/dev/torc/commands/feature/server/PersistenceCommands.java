package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.protocol.reply.Errors;

public final class PersistenceCommands {
    private PersistenceCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("save", PersistenceCommands::save)
                .on("bgsave", PersistenceCommands::saveInBackground)
                .on(
                        "lastsave",
                        call -> call.reply().integer(call.server().persistence().lastSaveMs() / 1000))
                .on("bgrewriteaof", PersistenceCommands::rewriteJournal);
    }

    /** Runs SAVE, which blocks this event loop. Other loops go on, while Redis stops serving. */
    private static void save(Call call) {
        if (call.server().persistence().saves().running()) {
            call.reply().error(ServerErrors.SAVE_RUNNING);
        } else if (call.server().persistence().save()) {
            call.reply().ok();
        } else {
            call.reply().error(Errors.UNSPECIFIC);
        }
    }

    private static void saveInBackground(Call call) {
        if (call.count() == 2 && call.is(1, "cancel")) {
            cancelSave(call);
            return;
        }
        boolean schedule = call.count() == 2 && call.is(1, "schedule");
        if (call.count() > 1 && !schedule) {
            throw new CommandException(Errors.SYNTAX);
        }
        switch (call.server().persistence().saveInBackground(schedule)) {
            case STARTED -> call.reply().simple("Background saving " + startOf(call));
            case SCHEDULED -> call.reply().simple("Background saving scheduled");
            case RUNNING_ALREADY -> call.reply().error(ServerErrors.SAVE_RUNNING);
            case BUSY -> call.reply().error(ServerErrors.SAVE_MUST_WAIT);
            case IMPOSSIBLE -> call.reply().error(Errors.UNSPECIFIC);
        }
    }

    private static void cancelSave(Call call) {
        switch (call.server().persistence().cancelSave()) {
            case RUNNING -> call.reply().simple("Background saving cancelled");
            case SCHEDULED -> call.reply().simple("Scheduled background saving cancelled");
            case NOTHING -> call.reply().error(ServerErrors.NO_SAVE_TO_CANCEL);
        }
    }

    private static void rewriteJournal(Call call) {
        switch (call.server().persistence().rewriteJournal()) {
            case STARTED -> call.reply().simple("Background append only file rewriting " + startOf(call));
            case SCHEDULED, BUSY -> call.reply().simple("Background append only file rewriting scheduled");
            case RUNNING_ALREADY -> call.reply().error(ServerErrors.REWRITE_RUNNING);
            case IMPOSSIBLE -> call.reply().error(Errors.REWRITE_IMPOSSIBLE);
        }
    }

    /**
     * Returns the reply of BGSAVE inside EXEC. Redis starts saving only when EXEC has ended, and programs know that
     * reply.
     */
    private static String startOf(Call call) {
        return call.client().inExec() ? "scheduled" : "started";
    }
}
