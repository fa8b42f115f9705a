package dev.torc.relay.rule;

import dev.torc.peers.RespReply;
import java.util.List;

/** Regions as a client sees them. They replicate the keys that begin with {@code r}. */
public interface Regions {
    /** The only region that may write replicated lists. */
    String HOME = "eu";

    /** The value of {@code region-homes}. */
    String HOMES = "r*{LIST.* " + HOME;

    List<String> names();

    /** Returns which replies wait for replicas in a region. */
    Confirmed confirmed(String region);

    /** Returns whether replicas are certain to have what was confirmed. */
    default boolean doReplicasKeepUp() {
        return false;
    }

    /** Returns the Unix time, which all regions share. */
    long nowMs();

    /** Lets at least two milliseconds pass, so that two writes never have the same time. */
    void pause();

    /**
     * Runs commands on one connection to a node that has a key's slot.
     *
     * @return the replies; an error stands for each that is not known
     */
    List<RespReply> call(String region, String key, boolean atReplica, List<List<String>> commands);

    /** Runs commands at each primary of a region, or at more nodes. Returns all replies. */
    List<RespReply> callPrimaries(String region, List<List<String>> commands);
}
