package dev.torc.commands.feature.search;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.store.SecondaryIndexes;

/** Holds writes to the keys of a search index that has fallen far behind, until it has caught up. */
public record IndexBacklogCheck(ServerState server) implements AdmissionCheck {
    @Override
    public boolean isOn() {
        return server.keyspace().indexes() != null;
    }

    @Override
    public boolean appliesTo(CommandSpec spec) {
        return server.commands().mayWrite(spec);
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        SecondaryIndexes indexes = server.keyspace().indexes();
        if (indexes == null || !indexes.areBehind() || !isDelayed(call, indexes)) {
            return Verdict.RUN;
        }
        Wait<?> wait = server.waitingForRoom().add(call.client());
        return indexes.whenCaughtUp(server.waitingForRoom()::release) || !wait.takeBack() ? Verdict.WAIT : Verdict.RUN;
    }

    private boolean isDelayed(Call call, SecondaryIndexes indexes) {
        KeyPositions keys = call.keys();
        for (int i = 0; call.db() == SecondaryIndexes.DB && i < keys.count(); i++) {
            if (indexes.delays(call.address(keys.position(i)), call.length(keys.position(i)))) {
                return server.commands().mayWrite(call);
            }
        }
        return false;
    }
}
