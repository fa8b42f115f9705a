package dev.torc.commands.call;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.journal.Effects;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.types.ValueType;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Looks at the types of the values that RESTORE and ENTRY APPLY carry in an argument, which nobody has checked yet. */
public final class CarriedTypes {
    private static final int PAYLOAD = 3;

    private CarriedTypes() {}

    /** Returns the first carried type that is wanted, or null. Other commands carry none. */
    public static @Nullable ValueType find(CommandSpec spec, Arguments arguments, Predicate<ValueType> wanted) {
        ValueType found = null;
        if (spec.has(Trait.HAS_EFFECTS)) {
            Effects effects = new Effects().of(arguments.address(PAYLOAD), arguments.length(PAYLOAD));
            while (found == null && effects.problem().isEmpty()) {
                found = ifWanted(effects.next().type(), wanted);
            }
        } else if (spec.has(Trait.HAS_PAYLOAD)) {
            found = ifWanted(DumpPayload.type(arguments.address(PAYLOAD), arguments.length(PAYLOAD)), wanted);
        }
        return found;
    }

    private static @Nullable ValueType ifWanted(int type, Predicate<ValueType> wanted) {
        return ValueType.exists(type) && wanted.test(ValueType.of(type)) ? ValueType.of(type) : null;
    }
}
