package dev.torc.commands.call.client;

import java.util.concurrent.ConcurrentLinkedQueue;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/**
 * Each letter is delivered, in the order in which it was posted, though the loop is only called when it was not called
 * already. The result has a digit a letter.
 */
@JCStressTest
@Outcome(id = "123", expect = Expect.ACCEPTABLE, desc = "all letters in order")
@Outcome(expect = Expect.FORBIDDEN, desc = "a letter was lost, or overtook another")
@State
public class MailboxStress {
    private final ConcurrentLinkedQueue<Runnable> loop = new ConcurrentLinkedQueue<>();
    private final Mailbox mailbox = new Mailbox(loop::add, () -> false, new MailBudget());
    private int delivered;

    @Actor
    public void publisher() {
        for (int number = 1; number <= 3; number++) {
            mailbox.post(new Letter(number), 1);
        }
    }

    @Actor
    public void loop() {
        runTasks();
        mailbox.deliverWaiting();
        runTasks();
    }

    @Arbiter
    public void result(I_Result result) {
        runTasks();
        result.r1 = delivered;
    }

    private void runTasks() {
        for (Runnable task = loop.poll(); task != null; task = loop.poll()) {
            task.run();
        }
    }

    private final class Letter implements Mailbox.Letter {
        private final int number;

        Letter(int number) {
            this.number = number;
        }

        @Override
        public void deliver() {
            delivered = delivered * 10 + number;
        }

        @Override
        public void refuse() {
            delivered = -1;
        }
    }
}
