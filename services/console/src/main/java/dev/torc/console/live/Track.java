package dev.torc.console.live;

import dev.torc.console.live.Members.Member;
import dev.torc.console.live.Members.Shard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One shard over time. Nodes do not name their shard, so it is known by its nodes, which may come and go. */
final class Track {
    private volatile List<Member> nodes = List.of();
    private volatile String nameByPlace = "";
    private volatile @Nullable String nameOfManagers;

    /** Notes what the shard is now. The name counts until the managers tell another. */
    void follow(Shard shard, String name) {
        nodes = shard.nodes();
        nameByPlace = name;
    }

    void learnName(ManagerView managers) {
        for (Member member : nodes) {
            String name = managers.names().get(member.node().id());
            if (name != null) {
                nameOfManagers = name;
                return;
            }
        }
    }

    String name() {
        String name = nameOfManagers;
        return name != null ? name : nameByPlace;
    }
}
