package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.data.sortedset.RangeCommand.By;
import dev.torc.values.Collection;

/** Commands that count or remove a range: ZCOUNT, ZLEXCOUNT, ZREMRANGEBYRANK and so on. */
final class CountAndRemoveCommands {
    private CountAndRemoveCommands() {}

    static void count(Call call, By by) {
        Range range = new Range(call, by, 2, 3);
        call.reply().integer(range.in(SortedSetCommands.read(call), false).size());
    }

    static void remove(Call call, By by) {
        Range range = new Range(call, by, 2, 3);
        Collection set = SortedSetCommands.write(call);
        int size = range.in(set, false).size();
        set.cut(range.first(), size);
        call.reply().integer(size);
    }
}
