package dev.torc.commands.cluster;

import dev.torc.commands.client.Client;
import dev.torc.commands.environment.Cluster;
import dev.torc.commands.environment.ClusterView;
import dev.torc.commands.environment.CurrentView;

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
