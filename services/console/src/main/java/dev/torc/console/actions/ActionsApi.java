package dev.torc.console.actions;

import dev.torc.backup.Backup;
import dev.torc.backup.BackupSeries;
import dev.torc.backup.Sources;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.User;
import dev.torc.nodes.Work;
import dev.torc.objects.ObjectStore;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the API for operators.
 *
 * <pre>
 * POST /v1/actions    {"action": "failover", "of": "shard-1"}; with "preview" it says what would happen
 * </pre>
 */
public final class ActionsApi {
    private static final Logger LOG = LoggerFactory.getLogger(ActionsApi.class);

    private static final long WAIT_S = 60;

    private final AtomicBoolean isSaving = new AtomicBoolean();
    private final Managers managers;
    private final String backups;
    private final List<String> login;

    /**
     * @param backups where new backups get a folder: a folder of the console's machine, or s3://BUCKET/FOLDER
     * @param login the console's login options, for printed commands
     */
    public ActionsApi(Managers managers, String backups, List<String> login) {
        this.login = login;
        this.managers = managers;
        this.backups = backups;
    }

    /** Serves {@code /v1/actions}. */
    public void serve(Exchange exchange, User user) throws IOException {
        Action action = Action.of(exchange.json());
        boolean isPreview = exchange.isPreview();
        if (!isPreview) {
            LOG.info("Console action by {}: {}", user.name(), action.command());
        }
        List<String> lines;
        try {
            lines = action.kind() == Action.Kind.BACKUP
                    ? isPreview ? previewBackup() : backUp(user)
                    : managers.act(action, isPreview);
        } catch (Problem e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new Problem(Problem.CONFLICT, String.valueOf(e.getMessage()));
        }
        Map<String, Object> reply = new LinkedHashMap<>();
        reply.put("command", command(action, user));
        reply.put("lines", lines);
        exchange.reply(200, reply);
    }

    /** Returns the shell command that does the same to the same servers. */
    private String command(Action action, User user) {
        Stream<String> options = action.kind() == Action.Kind.BACKUP
                ? Stream.concat(
                        Stream.of("--server", user.commands().cluster().toString()), user.loginOptions(login).stream())
                : managers.options().stream();
        return action.command() + options.map(word -> " " + quoted(word)).collect(Collectors.joining());
    }

    private static String quoted(String word) {
        return word.matches("[A-Za-z0-9:/.,_-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private List<String> previewBackup() {
        return List.of(
                "All keys are saved while the servers keep running.",
                "A new directory in " + backups + " gets a file for each shard.",
                backups.startsWith("s3:") ? "" : "It is on the machine where this console runs.");
    }

    /** Waits for a while, so that the page learns of a short backup's end. A long one goes on alone. */
    private List<String> backUp(User user) throws IOException {
        if (!isSaving.compareAndSet(false, true)) {
            throw new IOException("a backup is being taken already");
        }
        FutureTask<List<String>> task = new FutureTask<>(() -> {
            try {
                List<String> lines = save(user);
                LOG.info("The console has taken a backup: {}", lines.getFirst());
                return lines;
            } catch (IOException | RuntimeException e) {
                LOG.warn("The console's backup failed: {}", e.getMessage());
                throw e;
            } finally {
                isSaving.set(false);
            }
        });
        Thread.ofVirtual().name("console-backup").start(task);
        try {
            return task.get(WAIT_S, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return List.of("The backup is still running. The console's log will show the result.");
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getMessage()).replaceFirst("^[a-zA-Z.]+: ", ""), e);
        } catch (InterruptedException e) {
            throw Work.interrupted();
        }
    }

    private List<String> save(User user) throws IOException {
        try (ObjectStore place = ObjectStore.open(backups)) {
            ObjectStore folder = new BackupSeries(place).folder(Instant.now());
            ProgressLine progress = new ProgressLine(new PrintWriter(Writer.nullWriter()), false);
            Backup.Result result = new Backup(user.access(), folder, false)
                    .take("console", Sources.of(user.commands().cluster()), progress);
            String size = Plural.grouped(result.keys(), "key") + ", " + Quantity.written(result.bytes());
            String summary = size + ", in " + folder.location();
            return Stream.concat(Stream.of(summary), result.omissions().stream())
                    .toList();
        }
    }
}
