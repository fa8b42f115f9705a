package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A running program of {@code bench/frameworks}. The README there has its protocol. */
final class FrameworkApplication implements AutoCloseable {
    private static final Path FOLDER = Project.ROOT.resolve("bench/frameworks");
    private static final int PATIENCE_MS = 60_000;

    private final List<Socket> sockets = new ArrayList<>();
    private final Process process;
    private final int port;

    FrameworkApplication(String framework, int cachePort, Path folder) throws IOException, InterruptedException {
        Path errors = folder.resolve("errors");
        ProcessBuilder builder = program(framework).redirectError(errors.toFile());
        builder.command().add(Integer.toString(cachePort));
        process = builder.start();
        String line = process.inputReader().readLine();
        while (line != null && !line.matches("\\d+")) {
            line = process.inputReader().readLine();
        }
        assertThat(line).as(Files.readString(errors)).isNotNull();
        port = Integer.parseInt(line);
    }

    private static ProcessBuilder program(String framework) throws IOException, InterruptedException {
        return switch (framework) {
            case "Django" -> {
                Programs.require(Path.of("/usr/lib/python3/dist-packages/django_redis"), "python3-django-redis");
                yield new ProcessBuilder("/usr/bin/python3", "-B", file("with_django.py"));
            }
            case "Rails" -> {
                Programs.require("ruby", "ruby-activesupport");
                Process gems = new ProcessBuilder(
                                "ruby", "-e", "%w[activesupport redis connection_pool].each { gem _1 }")
                        .start();
                Programs.require(
                        gems.waitFor() == 0, "ruby-activesupport, ruby-redis or ruby-connection-pool is missing");
                yield new ProcessBuilder("ruby", file("with_rails.rb"));
            }
            case "Laravel" -> {
                Programs.require("php", "php-cli");
                Programs.require(Path.of("/usr/share/php/Illuminate/Cache"), "php-illuminate-cache");
                Programs.require(Path.of("/usr/share/php/Illuminate/Redis"), "php-illuminate-redis");
                yield new ProcessBuilder("php", file("with_laravel.php"));
            }
            case "Node" -> {
                ProcessBuilder node = new ProcessBuilder("node", file("with_node.js"), "ioredis");
                node.environment()
                        .put(
                                "NODE_PATH",
                                NpmFolder.installed().resolve("node_modules").toString());
                yield node;
            }
            case "Spring" -> {
                String java =
                        Path.of(System.getProperty("java.home"), "bin/java").toString();
                String path = System.getProperty("java.class.path");
                yield new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", path, file("WithSpring.java"));
            }
            default -> throw new IllegalArgumentException(framework);
        };
    }

    private static String file(String name) {
        return FOLDER.resolve(name).toString();
    }

    Worker worker() throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        sockets.add(socket);
        socket.setSoTimeout(PATIENCE_MS);
        return new Worker(
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)),
                new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** A thread, process or task of the application. */
    record Worker(BufferedReader in, PrintWriter out) {
        void send(String line) {
            out.println(line);
        }

        String reply() throws IOException {
            return in.readLine();
        }

        String ask(String line) throws IOException {
            send(line);
            return reply();
        }
    }
}
