package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.protocol.client.RespClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A client that transfers money between accounts, and checks what it reads. An account is a hash with a balance and a
 * counter for each transfer that it took part in.
 */
final class SimulatedTeller {
    static final List<String> ACCOUNTS =
            IntStream.range(0, 8).mapToObj(i -> "account:" + i).toList();

    enum Outcome {
        UNKNOWN,
        DONE,
        NOT_DONE
    }

    static final class Transfer {
        final String id;
        final List<String> accounts;
        Outcome outcome = Outcome.UNKNOWN;

        Transfer(String id, List<String> accounts) {
            this.id = id;
            this.accounts = accounts;
        }
    }

    private final Random random;
    private final SimulatedLoop.Socket socket;
    private final List<Transfer> transfers;
    private String input = "";
    private int awaited;
    private int audits;
    private Consumer<List<String>> then = _ -> {};

    /** @param transfers those of all tellers */
    SimulatedTeller(Random random, SimulatedLoop.Socket socket, List<Transfer> transfers) {
        this.random = random;
        this.socket = socket;
        this.transfers = transfers;
    }

    boolean isIdle() {
        return awaited == 0;
    }

    int audits() {
        return audits;
    }

    void disconnect() {
        socket.end();
    }

    void step(boolean mayBegin) {
        input += new String(socket.take(), ISO_8859_1);
        if (awaited > 0) {
            List<String> replies = new ArrayList<>();
            for (int at = 0, end; (end = endOfReply(input, at)) > 0; at = end) {
                replies.add(input.substring(at, end));
            }
            if (replies.size() == awaited) {
                awaited = 0;
                input = "";
                then.accept(replies);
            }
        } else if (mayBegin) {
            switch (random.nextInt(6)) {
                case 0 -> audit();
                case 1 -> lookAtRecentTransfer();
                case 2, 3 -> transferWithWatch();
                default -> transfer();
            }
        }
    }

    /** Returns -1 if the reply is incomplete. No value has a line end. */
    private static int endOfReply(String input, int from) {
        int line = input.indexOf("\r\n", from);
        if (line < 0) {
            return -1;
        }
        int end = line + 2;
        char type = input.charAt(from);
        int count = type == '*' || type == '$' ? Integer.parseInt(input.substring(from + 1, line)) : -1;
        if (type == '$' && count >= 0) {
            return end + count + 2 <= input.length() ? end + count + 2 : -1;
        }
        for (int i = 0; i < count && end > 0; i++) {
            end = endOfReply(input, end);
        }
        return end;
    }

    private void send(List<String> commands, Consumer<List<String>> onReplies) {
        for (String command : commands) {
            socket.send(RespClient.encode(Arrays.stream(command.split(" ", -1))
                    .map(word -> word.getBytes(ISO_8859_1))
                    .toList()));
        }
        awaited = commands.size();
        then = onReplies;
    }

    private Transfer newTransfer() {
        List<String> accounts = new ArrayList<>(ACCOUNTS);
        Collections.shuffle(accounts, random);
        Transfer transfer =
                new Transfer("t" + transfers.size(), List.copyOf(accounts.subList(0, 2 + random.nextInt(2))));
        transfers.add(transfer);
        return transfer;
    }

    private static int amount(Transfer transfer, int account) {
        return account == 0 ? 1 - transfer.accounts.size() : 1;
    }

    private void transfer() {
        Transfer transfer = newTransfer();
        execute(
                transfer,
                IntStream.range(0, transfer.accounts.size())
                        .mapToObj(i -> "HINCRBY " + transfer.accounts.get(i) + " balance " + amount(transfer, i))
                        .toList());
    }

    /** Writes absolute balances, so a missed change of a watched key would create or destroy money. */
    private void transferWithWatch() {
        Transfer transfer = newTransfer();
        transfer.outcome = Outcome.NOT_DONE;
        List<String> reads = new ArrayList<>(List.of("WATCH " + String.join(" ", transfer.accounts)));
        transfer.accounts.forEach(account -> reads.add("HGET " + account + " balance"));
        send(reads, replies -> {
            if (replies.stream().anyMatch(reply -> reply.startsWith("-"))) {
                send(List.of("UNWATCH"), _ -> {});
                return;
            }
            execute(
                    transfer,
                    IntStream.range(0, transfer.accounts.size())
                            .mapToObj(i -> "HSET " + transfer.accounts.get(i) + " balance "
                                    + (sumOf(replies.get(1 + i)) + amount(transfer, i)))
                            .toList());
        });
    }

    private void execute(Transfer transfer, List<String> changes) {
        transfer.outcome = Outcome.UNKNOWN;
        List<String> commands = new ArrayList<>(List.of("MULTI"));
        commands.addAll(changes);
        transfer.accounts.forEach(account -> commands.add("HINCRBY " + account + " " + transfer.id + " 1"));
        commands.add("EXISTS " + String.join(" ", transfer.accounts));
        commands.add("EXEC");
        send(commands, replies -> {
            String reply = replies.getLast();
            int accounts = transfer.accounts.size();
            if (reply.startsWith("*" + (commands.size() - 2) + "\r\n")) {
                assertThat(reply).endsWith(":1\r\n".repeat(accounts) + ":" + accounts + "\r\n");
                transfer.outcome = Outcome.DONE;
            } else if (!reply.startsWith("-UNCERTAIN")) {
                assertThat(reply).matches("(\\*-1|-(ERR not executed|CLUSTERDOWN).*)\r\n");
                transfer.outcome = Outcome.NOT_DONE;
            }
        });
    }

    private void audit() {
        List<String> commands = new ArrayList<>(List.of("MULTI"));
        ACCOUNTS.forEach(account -> commands.add("HGET " + account + " balance"));
        commands.add("EXEC");
        send(commands, replies -> {
            if (!replies.getLast().startsWith("-")) {
                assertThat(sumOf(replies.getLast())).as("all balances").isZero();
                audits++;
            }
        });
    }

    /** A plain read that has seen a transfer in one account must see it in the others. */
    private void lookAtRecentTransfer() {
        if (transfers.isEmpty()) {
            return;
        }
        Transfer transfer = transfers.get(Math.max(0, transfers.size() - 1 - random.nextInt(4)));
        List<String> accounts = new ArrayList<>(transfer.accounts);
        Collections.shuffle(accounts, random);
        send(List.of("HEXISTS " + accounts.get(0) + " " + transfer.id), first -> {
            if (first.getFirst().equals(":1\r\n")) {
                send(
                        List.of("HEXISTS " + accounts.get(1) + " " + transfer.id),
                        second -> assertThat(second.getFirst()).as(transfer.id).isNotEqualTo(":0\r\n"));
            }
        });
    }

    /** Adds up the numbers in a reply of bulk strings. */
    static long sumOf(String reply) {
        return reply.lines()
                .filter(line -> line.matches("-?\\d+"))
                .mapToLong(Long::parseLong)
                .sum();
    }
}
