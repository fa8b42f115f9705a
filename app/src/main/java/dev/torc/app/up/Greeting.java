package dev.torc.app.up;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * What two machines tell each other. On the wire it is one line of words; readers ignore further ones.
 *
 * @param process a random ID, by which a machine behind NAT recognizes itself
 * @param isServing whether its proxy has been ready and still runs, and no handshake with a peer fails
 * @param seesRivals whether it knows machines of different clusters, which may be unable to see each other
 */
record Greeting(
        String process,
        long wallMs,
        PeerList peers,
        Generation generation,
        Holdings holdings,
        boolean isServing,
        boolean seesRivals) {
    private static final int WORDS = 11;

    /** Thrown for the shorter greeting of a version before 1.2.0. */
    static final class TooOldException extends IllegalArgumentException {}

    /**
     * What a machine has in its files.
     *
     * @param passwordMark equal on machines that have the same application password
     * @param secretMarks see {@link Credentials#secretMarks}
     * @param directory its {@code --dir}, for the commands that other machines suggest
     * @param sinceMs when its node first started, in Unix milliseconds, or 0 if that is unknown
     */
    record Holdings(
            ClusterIdentity cluster,
            String passwordMark,
            String secretMarks,
            String directory,
            long sinceMs,
            PeerEncryption.Stage encryption) {}

    static Greeting decode(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < WORDS) {
            throw new TooOldException();
        }
        return new Greeting(
                words[0],
                Long.parseLong(words[1]),
                PeerList.decode(words[3]),
                Generation.decode(words[4]),
                new Holdings(
                        ClusterIdentity.decode(words[5]),
                        words[2],
                        words[6],
                        URLDecoder.decode(words[7], StandardCharsets.UTF_8),
                        Long.parseLong(words[10]),
                        words.length > WORDS ? PeerEncryption.Stage.valueOf(words[WORDS]) : PeerEncryption.Stage.OLDER),
                Boolean.parseBoolean(words[8]),
                Boolean.parseBoolean(words[9]));
    }

    String encode() {
        return String.join(
                " ",
                process,
                Long.toString(wallMs),
                holdings.passwordMark,
                peers.encode(),
                generation.encode(),
                cluster().encode(),
                holdings.secretMarks,
                URLEncoder.encode(holdings.directory, StandardCharsets.UTF_8),
                Boolean.toString(isServing),
                Boolean.toString(seesRivals),
                Long.toString(holdings.sinceMs),
                holdings.encryption.name());
    }

    /** Whether the two differ only in when they were sent. */
    boolean repeats(Greeting other) {
        return other.equals(new Greeting(process, other.wallMs, peers, generation, holdings, isServing, seesRivals));
    }

    ClusterIdentity cluster() {
        return holdings.cluster;
    }

    /** Returns a subcommand of {@code torc cluster} as an operator would type it on this machine. */
    String command(String name) {
        String directory = holdings.directory;
        String word = directory.matches("[\\w./-]+") ? directory : "'" + directory.replace("'", "'\\''") + "'";
        return "torc cluster " + name + (directory.equals(UpDirectory.DEFAULT) ? "" : " --dir " + word);
    }
}
