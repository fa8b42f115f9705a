package dev.torc.acceptance.architecture;

import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds classes that read files or standard input without {@code dev.torc.text}, the reader of people's text. */
final class TextReading {
    private static final String OWN = "a file that Torc wrote for itself";
    private static final String KERNEL = "a file of the kernel";
    private static final String LOG = "the log of a child process";
    private static final String PIPE = "a pipe from the parent process";

    /** The classes that may read by themselves, and what they read. None of it was saved by a person. */
    static final Map<String, String> ALLOWED = Map.ofEntries(
            entry("dev.torc.text.TextFile", "the reader itself"),
            entry("dev.torc.text.TextStream", "the reader itself"),
            entry("dev.torc.app.ServerCommand", "hands standard input to TextFile"),
            entry("dev.torc.sql.SqlCommand", "hands standard input to TextFile"),
            entry("dev.torc.app.follow.TryPrompt", "hands standard input to TextStream"),
            entry("dev.torc.replay.trace.TraceLines", "unpacks gzip, and hands the text to TextStream"),
            entry("dev.torc.relay.KafkaProperties", "parses the lines of a TextFile"),
            entry("dev.torc.server.FileRewrite", "bytes that it puts back if the disk is full"),
            entry("dev.torc.console.http.JsonReader", "the body of an HTTP message"),
            entry("dev.torc.objects.FolderStore", OWN),
            entry("dev.torc.coordination.EmbeddedZooKeeper", OWN),
            entry("dev.torc.manager.DirectoryIdentity", OWN),
            entry("dev.torc.member.NodeId", OWN),
            entry("dev.torc.member.StoredTopology", OWN),
            entry("dev.torc.member.definitions.StoredEdition", OWN),
            entry("dev.torc.replication.KnownReplicas", OWN),
            entry("dev.torc.plan.Figures", "a resource of its jar"),
            entry("dev.torc.coordination.FailPoints", "a file that a test writes"),
            entry("dev.torc.server.ControlGroups", KERNEL),
            entry("dev.torc.app.warmup.Priorities", KERNEL),
            entry("dev.torc.server.OomScore", KERNEL),
            entry("dev.torc.server.OpenFileLimit", KERNEL),
            entry("dev.torc.server.ProcessUsage", KERNEL),
            entry("dev.torc.app.up.UpDirectory", OWN),
            entry("dev.torc.app.up.StoredData", OWN),
            entry("dev.torc.relay.LocalBroker", LOG),
            entry("dev.torc.app.TrainingManager", PIPE),
            entry("dev.torc.app.process.Lifeline", PIPE),
            entry("dev.torc.relay.BrokerProcess", PIPE),
            entry("dev.torc.sql.process.Worker", PIPE));

    private static final Pattern READS = Pattern.compile(String.join(
            "|",
            "java.nio.file.Files.(readString|readAllLines|readAllBytes|lines|newBufferedReader|newInputStream)",
            "java.io.(FileReader|FileInputStream|InputStreamReader).<init>",
            "java.util.Scanner.<init>",
            "java.util.Properties.load",
            "java.lang.System.in"));

    private TextReading() {}

    /** Returns the names of the outermost classes that read by themselves, without the tools of tests. */
    static Set<String> readers(JavaClasses classes) {
        return classes.stream()
                .filter(type -> !type.getPackageName().matches("dev.torc.(peers|testing)"))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(TextReading::reads))
                .map(type -> type.getName().replaceFirst("\\$.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean reads(JavaAccess<?> access) {
        return READS.matcher(access.getTargetOwner().getName() + "." + access.getName())
                .matches();
    }
}
