package dev.torc.app.up;

/**
 * What two machines tell each other. On the wire it is one line of words; readers ignore further ones.
 *
 * @param process a random ID, by which a machine behind NAT recognizes itself
 * @param passwordMark equal on machines that have the same application password
 */
record Greeting(String process, long wallMs, String passwordMark, PeerList peers) {
    static Greeting decode(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < 4) {
            throw new IllegalArgumentException("incomplete greeting");
        }
        return new Greeting(words[0], Long.parseLong(words[1]), words[2], PeerList.decode(words[3]));
    }

    String encode() {
        return String.join(" ", process, Long.toString(wallMs), passwordMark, peers.encode());
    }
}
