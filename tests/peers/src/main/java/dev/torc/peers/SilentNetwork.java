package dev.torc.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A network namespace with only a loopback interface, on which packets can vanish. A proxy could not stand in for that,
 * because its kernel would acknowledge them. A scene runs there in a JVM of its own.
 */
public final class SilentNetwork {
    private static final List<String> UNSHARE = List.of("unshare", "--user", "--map-root-user", "--net", "sh", "-c");

    private static final String PREPARE = "ip link set lo up && nft add table inet cuts"
            + " && nft add chain inet cuts arriving '{ type filter hook input priority 0; }'";

    /** What happens in the namespace. The class needs a public constructor without parameters. */
    public interface Scene {
        void play(SilentNetwork network, Path folder) throws Exception;
    }

    private SilentNetwork() {}

    /** Plays a scene, and fails with its output if it throws. */
    public static void play(Class<? extends Scene> scene, Path folder) throws Exception {
        Programs.require("unshare", "util-linux");
        Programs.require("ip", "iproute2");
        Programs.require("nft", "nftables");
        Programs.require(
                inNamespace(PREPARE).waitFor() == 0, "this user may not make network namespaces with a firewall");
        Process process = inNamespace(
                PREPARE + " && exec \"$0\" \"$@\"",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SilentNetwork.class.getName(),
                scene.getName(),
                folder.toString());
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process inNamespace(String... words) throws IOException {
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(List.of(words));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Plays a scene. Exits in any case, because the scene may leave threads behind. */
    public static void main(String[] arguments) {
        try {
            Scene scene = Class.forName(arguments[0])
                    .asSubclass(Scene.class)
                    .getConstructor()
                    .newInstance();
            scene.play(new SilentNetwork(), Path.of(arguments[1]));
            System.exit(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
    }

    /** Drops all packets to and from a port. */
    public void cut(int port) throws Exception {
        nft("add rule inet cuts arriving tcp dport " + port + " drop");
        nft("add rule inet cuts arriving tcp sport " + port + " drop");
    }

    /** Drops all packets of the connections that exist now. New connections work. */
    public void forgetConnections() throws Exception {
        List<String> sockets = new ArrayList<>(Files.readAllLines(Path.of("/proc/self/net/tcp")));
        Path ipv6 = Path.of("/proc/self/net/tcp6");
        if (Files.exists(ipv6)) {
            sockets.addAll(Files.readAllLines(ipv6));
        }
        String pairs = sockets.stream()
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> fields[3].equals("01")) // established
                .map(fields -> port(fields[1]) + " . " + port(fields[2]))
                .collect(Collectors.joining(", "));
        nft("add rule inet cuts arriving tcp sport . tcp dport { " + pairs + " } drop");
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }

    public void heal() throws Exception {
        nft("flush chain inet cuts arriving");
    }

    private static void nft(String command) throws Exception {
        assertEquals(0, new ProcessBuilder("nft", command).inheritIO().start().waitFor(), command);
    }
}
