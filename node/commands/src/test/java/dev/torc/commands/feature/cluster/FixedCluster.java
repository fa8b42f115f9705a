package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;

/** A cluster whose topology a test sets. */
public final class FixedCluster implements Cluster {
    private final CurrentView current;
    private int failovers;

    public FixedCluster(ClusterView view) {
        this.current = new CurrentView(view);
    }

    public void view(ClusterView to) {
        current.show(to);
    }

    int failovers() {
        return failovers;
    }

    @Override
    public CurrentView current() {
        return current;
    }

    @Override
    public String failOver() {
        failovers++;
        return "ERR asked " + failovers + " times";
    }

    @Override
    public String answer(Client client, String question) {
        return "ERR nobody asks this one";
    }
}
