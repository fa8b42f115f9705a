package dev.torc.nodes;

import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options that name a server: its address, user, password file and TLS. A picocli mixin. A command with two sides
 * has it twice, so the options are added by code and not by annotations.
 *
 * <pre>{@code
 * @Mixin ServerOptions server = ServerOptions.server(); // --server, --user, ...
 * @Mixin ServerOptions from = ServerOptions.side("from", "the source").required(); // --from, --from-user, ...
 * }</pre>
 */
@Command
public final class ServerOptions {
    private static final String LOCAL = "127.0.0.1";
    private static final String PASSWORD_VARIABLE = "REDISCLI_AUTH";

    /** Passed by {@code torc up} and the chart, whose clusters have the default name. */
    private static final String CLUSTER_PASSWORD = "cluster-password-file";

    private static final String ANY_NAME = "tls-any-name";

    private final String name;
    private final String prefix;
    private final String whose;
    private @Nullable String variable;
    private boolean isRequired;
    private boolean takesDatabase;
    private boolean takesSentinel = true;

    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    private ServerOptions(String name, String prefix, String whose) {
        this.name = name;
        this.prefix = prefix;
        this.whose = whose;
    }

    /** Creates {@code --server}, {@code --user} and so on. The default password is in {@code REDISCLI_AUTH}. */
    public static ServerOptions server() {
        return new ServerOptions("--server", "--", "the server");
    }

    /**
     * Creates {@code --SIDE}, {@code --SIDE-user} and so on.
     *
     * @param whose what the help calls this side, such as "the source"
     */
    public static ServerOptions side(String side, String whose) {
        return new ServerOptions("--" + side, "--" + side + "-", whose);
    }

    /** Takes the address from this environment variable if no option has it. */
    public ServerOptions orVariable(String environmentVariable) {
        variable = environmentVariable;
        return this;
    }

    /** Refuses a missing address, instead of taking this machine's port 6379. */
    public ServerOptions required() {
        isRequired = true;
        return this;
    }

    /** Accepts an address that names a database. The command must then heed {@link Cluster#database}. */
    public ServerOptions withDatabase() {
        takesDatabase = true;
        return this;
    }

    /** Refuses the address of a Sentinel's group, for a command that talks to the named hosts themselves. */
    public ServerOptions withoutSentinel() {
        takesSentinel = false;
        return this;
    }

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec mixee) {
        command = mixee;
        String otherwise = variable != null ? "the variable " + variable : LOCAL + ":" + ServerAddress.DEFAULT_PORT;
        add(
                addresses(name),
                "ADDRESS",
                whose + ", or any nodes of its cluster: HOST:PORT,... or redis[s]://[USER:PASSWORD@]HOST:PORT"
                        + (takesDatabase ? "[/DB]" : "")
                        + (isRequired && variable == null ? "" : " (default: " + otherwise + ")"));
        add(option("user", String.class), "NAME", "who logs in at " + whose + " (default: the default user)");
        add(
                option("password-file", Path.class),
                "FILE",
                "file with the password" + (isSide() ? "" : " (default: " + PASSWORD_VARIABLE + ")"));
        add(
                option("tls-trusted", Path.class),
                "FILE",
                "use TLS; PEM file with the certificates to trust (default for rediss://: the JVM's authorities)");
        add(option("tls-keys", Path.class), "FILE", "PEM file with a client certificate and key for " + whose);
        add(option(ANY_NAME, boolean.class), "", "accept a trusted certificate that does not name the host");
        add(option(CLUSTER_PASSWORD, Path.class).hidden(true), "FILE", "log in as a member of the cluster");
    }

    private static OptionSpec.Builder addresses(String option) {
        return OptionSpec.builder(option).type(List.class).auxiliaryTypes(String.class);
    }

    private OptionSpec.Builder option(String ending, Class<?> type) {
        return OptionSpec.builder(prefix + ending).type(type);
    }

    private void add(OptionSpec.Builder option, String label, String description) {
        command.addOption(option.paramLabel(label)
                .description(description)
                .order(Terminal.ORDER - 1)
                .build());
    }

    private boolean isSide() {
        return !prefix.equals("--");
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // as in picocli: the option has its type at run time
    private <T> @Nullable T value(String option) {
        return command.findOption(option).<T>getValue();
    }

    /** Returns the arguments with which another command logs in like this one. They name files, and hold no secret. */
    public String[] loginArguments() {
        Stream<String> files = Stream.of("user", "password-file", CLUSTER_PASSWORD, "tls-trusted", "tls-keys")
                .map(prefix::concat)
                .filter(option -> value(option) != null)
                .flatMap(option -> Stream.of(option, String.valueOf(this.<Object>value(option))));
        return Stream.concat(files, checksName() ? Stream.empty() : Stream.of(prefix + ANY_NAME))
                .toArray(String[]::new);
    }

    private boolean checksName() {
        return !Boolean.TRUE.equals(value(prefix + ANY_NAME));
    }

    /** Whether the command line has an address. */
    public boolean isGiven() {
        return value(name) != null;
    }

    /**
     * Returns the server or cluster that the options name. It opens no connection.
     *
     * @throws ParameterException if an option is wrong
     * @throws IOException if a file cannot be read
     */
    public Cluster cluster() throws IOException {
        ServerAddress address = address(ServerAddress.DEFAULT_PORT);
        return new Cluster(address, access(address));
    }

    /**
     * Returns the address, for a command that opens its connections itself.
     *
     * @throws ParameterException if it is wrong
     */
    public ServerAddress address(int defaultPort) {
        List<String> given = value(name);
        String text = given != null ? String.join(",", given) : variable == null ? null : System.getenv(variable);
        if (isRequired && (text == null || text.isEmpty())) {
            throw wrong(name + " is missing (expected: HOST:PORT or redis://HOST:PORT)");
        }
        ServerAddress address;
        try {
            address = ServerAddress.parse(text == null ? LOCAL : text, defaultPort);
        } catch (IllegalArgumentException e) {
            throw wrong(name + " " + e.getMessage());
        }
        if (!takesDatabase && address.database() != null && address.database() != 0) {
            throw wrong(name + " names database " + address.database() + " (expected: none, for this command)");
        }
        if (!takesSentinel && address.group() != null) {
            throw wrong(name + " names a Sentinel (expected: a server's own address, for this command)");
        }
        return address;
    }

    /**
     * Returns login and TLS for an address. Options win over the address, and the address over the environment.
     *
     * @throws ParameterException if an option is missing
     * @throws IOException if a file cannot be read
     */
    public NodeAccess access(ServerAddress address) throws IOException {
        SSLContext tls = tls(address);
        String filed = NodeAccess.firstLine(value(prefix + "password-file"));
        String named = filed != null ? filed : address.password();
        String user = value(prefix + "user");
        // The variable may be set for another server, so this one need not have a password.
        return new NodeAccess(
                        named != null || isSide() ? named : System.getenv(PASSWORD_VARIABLE),
                        tls == null ? null : tls.getSocketFactory(),
                        user != null ? user : address.user(),
                        named == null)
                .asMemberBy("torc", value(prefix + CLUSTER_PASSWORD));
    }

    /**
     * Returns a result of {@link #access} with the passwords that its files have now, for a command that outlives a
     * rotation. A password from anywhere else stays, because a pipe can be read only once.
     */
    public NodeAccess reread(NodeAccess first) throws IOException {
        String password =
                regularFile("password-file") instanceof Path file ? NodeAccess.firstLine(file) : first.password();
        NodeAccess now = new NodeAccess(
                password, first.tls(), first.user(), first.isPasswordOptional(), first.secret(), first.peers());
        return regularFile(CLUSTER_PASSWORD) instanceof Path file
                ? now.asMemberOf("torc", NodeAccess.firstLine(file)).with(first.peers())
                : now;
    }

    private @Nullable Path regularFile(String option) {
        Path file = value(prefix + option);
        return file != null && Files.isRegularFile(file) ? file : null;
    }

    /** Returns the TLS of {@link #access}, or null for none. It serves a command whose sockets do not block. */
    public @Nullable SSLContext tls(ServerAddress address) throws IOException {
        Path trusted = value(prefix + "tls-trusted");
        Path keys = value(prefix + "tls-keys");
        boolean isEncrypted = trusted != null || address.isEncrypted();
        if (keys != null && !isEncrypted) {
            throw wrong(prefix + "tls-trusted is missing (expected: with " + prefix + "tls-keys, it or rediss://)");
        }
        return isEncrypted ? NodeAccess.context(keys, trusted, checksName()) : null;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
