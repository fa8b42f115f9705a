package dev.torc.console.live;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.protocol.client.RespValue;
import dev.torc.savings.SavingsEstimator;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;

/** {@code GET /v1/compression}: what compression would save. It reads the sample with the user's own permissions. */
public final class CompressionApi {
    /** An estimate takes seconds of CPU time, possibly in a server's process. */
    private final Semaphore turn = new Semaphore(1);

    public void serve(Exchange exchange, User user) throws IOException {
        if (!turn.tryAcquire()) {
            throw new Problem(Problem.TOO_MANY, "another estimate is running; try again in a few seconds");
        }
        try {
            Commands commands = user.commands().forBytes();
            exchange.reply(
                    200,
                    SavingsEstimator.estimate(
                                    commands.primaries(),
                                    (node, database, all) -> ask(commands, node, database, all),
                                    SavingsEstimator.DEFAULT_SAMPLES,
                                    _ -> {})
                            .json());
        } finally {
            turn.release();
        }
    }

    private static List<RespValue> ask(Commands commands, Node node, int database, List<byte[][]> all)
            throws IOException {
        long heldBefore = commands.allowance().held();
        List<RespValue> replies = commands.with(node, client -> {
            client.use(database);
            List<RespValue> answers = client.attemptAll(all);
            client.use(0); // the connection returns to a pool
            return answers;
        });
        commands.allowance().giveBack(commands.allowance().held() - heldBefore);
        return replies;
    }
}
