package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import dev.torc.store.hashing.PlacementRules;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The cluster that this server belongs to, as commands see it. Any thread. */
public interface Cluster {
    /** The name that managers and nodes log in with. Their rights come from {@link #secret}, not from the name. */
    String MEMBER = "torc-cluster";

    /** Returns the password of {@link #MEMBER}; null if there is none, and members use the users' password. */
    default @Nullable String secret() {
        return null;
    }

    /** Returns a second password of {@link #MEMBER} that is accepted during a rotation, or null. */
    default @Nullable String extraSecret() {
        return null;
    }

    /** Returns the cluster's users and functions; null if each server keeps its own. Always the same object. */
    default @Nullable Definitions definitions() {
        return null;
    }

    /** Returns the current topology and the clients that wait for frozen slots. Always the same object. */
    CurrentView current();

    /** Returns the current topology. Asked for each command with a key: one volatile read. */
    default ClusterView view() {
        return current().view();
    }

    /** Whether slots have yet to move between any shards of the cluster. */
    default boolean areSlotsMoving() {
        return false;
    }

    /** Returns the links to shards that fetch slots from this node. */
    default SlotLinks slotLinks() {
        return SlotLinks.NONE;
    }

    /**
     * Adds or removes placement rules in the background.
     *
     * @param done gets the error to reply, or an empty string once all nodes apply the change
     */
    default void place(boolean adds, int db, PlacementRules.Names names, Consumer<String> done) {
        done.accept("ERR this cluster has no managers");
    }

    /** Undoes the change of placement rules that is under way, like {@link #place}. */
    default void cancelPlacing(Consumer<String> done) {
        done.accept("");
    }

    /**
     * CLUSTER FAILOVER: asks the managers to make this replica primary without losing a write, in the background. Only
     * called on a replica.
     *
     * @return the error to reply, or null
     */
    @Nullable String failOver();

    /**
     * TORC ASK: reports this node's state to the cluster's managers. Clients that have not logged in may ask too, and
     * may do nothing else.
     *
     * @return the report, or an error that begins with ERR; null if the client is postponed, and its command comes
     *     again
     */
    @Nullable String answer(Client client, String question);
}
