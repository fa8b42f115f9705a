package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Programs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the real {@code openssl} in a folder. A test is skipped where it is not installed. */
public final class OpensslProgram {
    /** What {@link #negotiate} returns if the handshake fails. */
    public static final String REFUSED = "(NONE)";

    private static final Pattern CIPHER = Pattern.compile("Cipher is (\\S+)");

    private final Path folder;

    public OpensslProgram(Path folder) {
        Programs.require("openssl", "openssl");
        this.folder = folder;
    }

    /** Returns what the program prints, also if it fails. */
    public String run(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst("openssl");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
        return output;
    }

    /** Runs words that are separated by blanks, with {@code -out FILE}. Returns that file. */
    public Path write(String file, String words) throws IOException {
        String output = run(List.of((words + " -out " + file).split(" ", -1)));
        assertThat(folder.resolve(file)).as(output).isNotEmptyFile();
        return folder.resolve(file);
    }

    /**
     * Makes NAME.crt and NAME.key, signed by the {@code ca} of {@link TestCertificates}.
     *
     * @param options of {@code openssl req}, with {@code -newkey} and {@code -subj}
     * @return the settings of somebody who shows this certificate, and trusts that authority
     */
    public TlsConfig certificate(String name, String options) throws IOException {
        TestCertificates.Identity ca = TestCertificates.shared().get("ca");
        Files.writeString(
                folder.resolve("req.cnf"), "[req]\ndistinguished_name = req\n"); // the system's makes authorities
        Path certificate = write(
                name + ".crt",
                "req -config req.cnf -x509 -nodes -CA " + ca.certificateFile() + " -CAkey " + ca.keyFile() + " -keyout "
                        + name + ".key " + options);
        return TlsConfig.of(certificate, folder.resolve(name + ".key"))
                .withClients(TlsConfig.ClientCertificates.NO, ca.certificateFile());
    }

    /** Shakes hands with a port of this machine, and returns OpenSSL's name of the cipher or {@link #REFUSED}. */
    public String negotiate(int port, String options) throws IOException {
        String output = run(List.of(("s_client -connect 127.0.0.1:" + port + " " + options).split(" ", -1)));
        Matcher cipher = CIPHER.matcher(output);
        assertThat(cipher.find()).as(output).isTrue();
        return cipher.group(1);
    }
}
