package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Managers on a network, started as in docs/separate-services.md, and a host that lacks their password. */
final class ManagersPasswordRun {
    private static final String MANAGERS = " --managers a.example:2181,b.example:2181,c.example:2181";
    private static final String OURS = " --password-file ours";

    private final UpMachines machines;

    private ManagersPasswordRun(Path home) throws IOException {
        machines = new UpMachines(home, List.of("a", "b", "c"));
        Files.writeString(home.resolve("ours"), "the cluster password\n");
        Files.writeString(home.resolve("theirs"), "a guess\n");
    }

    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        Sandbox.enter(home, () -> new ManagersPasswordRun(home).play());
    }

    private static String manager(String launcher, String host) {
        return launcher + " manager --dir /var/lib/torc --id " + (host.charAt(0) - 'a' + 1) + MANAGERS;
    }

    private void start(String launcher, String host, String options) throws IOException {
        machines.start(host, manager(launcher, host) + options + " #"); // a manager has no --verbose
    }

    private void awaitChange(String host, int timeoutMs) throws InterruptedException {
        machines.hosts.await(
                "the managers take a change",
                () -> !machines.run(
                                host, "torc cluster node-timeout " + timeoutMs + MANAGERS + OURS + " || echo FAILED")
                        .contains("FAILED"));
    }

    private String play() throws Exception {
        assertThat(machines.run("a", "! " + manager("torc", "a"))).contains("needs --password-file");

        List<String> both = List.of("a", "b");
        for (String host : both) {
            start("release/torc", host, OURS);
        }
        for (String host : both) { // each has to vote with the other version, because the third manager is missing
            machines.end(List.of(host), ProcessHandle::destroy);
            start("torc", host, OURS);
            awaitChange("c", host.equals("a") ? 4_000 : 5_000);
        }

        assertThat(machines.run("c", "! torc cluster node-timeout 9000" + MANAGERS))
                .contains("--password-file");
        assertThat(machines.run("c", "! torc cluster node-timeout 9000 --password-file theirs" + MANAGERS))
                .contains("refuses the password");
        assertThat(machines.run("c", "! torc cluster password --next theirs" + MANAGERS + OURS))
                .contains("--extra-passwords-file");

        start("torc", "c", " --password-file theirs");
        machines.awaitLine("c", "refuses the password");
        machines.end(List.of("c"), ProcessHandle::destroy);
        // It claims the third seat at other ports, so it does not look like a manager that awaits its upgrade.
        machines.start("c", manager("release/torc", "c").replace("c.example:2181", "c.example:2182") + " #");
        machines.awaitLine("c", "trying on");
        assertThat(Files.readString(machines.hosts.log("c"))).doesNotContain("is a ZooKeeper");
        machines.end(List.of("c"), ProcessHandle::destroy);

        start("torc", "c", OURS);
        machines.awaitLine("c", "is a ZooKeeper follower");
        assertThat(machines.run("c", "torc cluster node-timeout" + MANAGERS + OURS))
                .contains("5000");
        return "";
    }
}
