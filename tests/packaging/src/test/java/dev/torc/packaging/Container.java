package dev.torc.packaging;

import static dev.torc.packaging.Chart.map;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs an image without a container engine. Skopeo, which reads images with Podman's code, and umoci unpack it. A
 * command then runs as the chart has it: as process 1 and the image's user, in a read-only root with two volumes.
 */
final class Container {
    private static final List<String> UNSHARE = List.of("unshare", "--mount", "--pid", "--fork");

    /** Arguments: the root, the user, the group, the working folder, the command. VARIABLES is its environment. */
    private static final String ENTER = """
            set -e
            root=$1 user=$2 group=$3 folder=$4
            shift 4
            mkdir -p "$root/proc" "$root/dev"
            touch "$root/dev/null" "$root/dev/random" "$root/dev/urandom"
            for path in "" /tmp /var/lib/torc; do mount --bind "$root$path" "$root$path"; done
            for device in null random urandom; do mount --bind /dev/$device "$root/dev/$device"; done
            mount -t proc proc "$root/proc"
            mount -o remount,bind,ro "$root"
            exec env -i $VARIABLES "$(command -v unshare)" --root "$root" --wd "$folder" -S "$user" -G "$group" "$@"
            """;

    final Path root;

    /** The image's user, variables, folder and command, as the OCI's runtime specification has them. */
    private final Map<String, Object> process;

    Container(Path image, Path folder) throws Exception {
        String layout = folder.resolve("layout") + ":torc";
        Commands.run("skopeo", "copy", "--dest-compress-level=1", "docker-archive:" + image, "oci:" + layout);
        Commands.run(
                "umoci", "unpack", "--image", layout, folder.resolve("bundle").toString());
        root = folder.resolve("bundle/rootfs");
        String json = Files.readString(folder.resolve("bundle/config.json")).replace('\t', ' ');
        process = map(map(new Yaml().load(json)).get("process"));
    }

    /** Skips the calling test on a machine that cannot run containers in this way. */
    static void require() throws Exception {
        Programs.require("skopeo", "skopeo");
        Programs.require("umoci", "umoci");
        List<String> trial = new ArrayList<>(UNSHARE);
        trial.addAll(List.of("--mount-proc", "true"));
        assumeTrue(new ProcessBuilder(trial).start().waitFor() == 0, "this user may not make namespaces");
    }

    /** Returns the command of this machine that runs a command in the container. */
    List<String> command(String... inside) {
        Map<String, Object> user = map(process.get("user"));
        List<String> command = new ArrayList<>(List.of("env", "VARIABLES=" + String.join(" ", words("env"))));
        command.addAll(UNSHARE);
        command.addAll(List.of("sh", "-c", ENTER, "enter", root.toString()));
        command.addAll(List.of(
                user.get("uid").toString(),
                user.get("gid").toString(),
                process.get("cwd").toString()));
        command.addAll(List.of(inside));
        return command;
    }

    List<String> defaultCommand() {
        return command(words("args"));
    }

    String shell(String line) throws Exception {
        return Commands.run(Map.of(), command("sh", "-c", line));
    }

    /** Writes the files by which control groups of both versions tell a limit. Nothing enforces it. */
    void showMemoryLimit(long bytes) throws Exception {
        Path memory = Files.createDirectories(root.resolve("sys/fs/cgroup/memory"));
        Files.writeString(memory.resolve("memory.limit_in_bytes"), bytes + "\n");
        Files.writeString(memory.resolveSibling("memory.max"), bytes + "\n");
    }

    private String[] words(String field) {
        return ((List<?>) process.get(field)).stream().map(Object::toString).toArray(String[]::new);
    }
}
