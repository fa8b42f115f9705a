package dev.torc.commands.call;

import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;

/**
 * What the arguments of a {@link Trait#TENTATIVE} command say about its key. {@code EXPIRE k 0} and {@code SET k v XX}
 * say that the key has changed even if this server does not have it, and other regions must hear of that. One per event
 * loop.
 */
public final class Declaration {
    private static final StateKey<Call, Declaration> KEY = new StateKey<>(_ -> new Declaration());

    private boolean isMade;
    private boolean isDropped;
    private int firstName;
    private int names;

    private Declaration() {}

    public static Declaration of(Call call) {
        return call.states().get(KEY);
    }

    /** Says that the client declares the command's key changed, whatever the command does here. */
    public void keyChanged() {
        elementsChanged(0, 0);
    }

    /**
     * Says that the client declares the elements changed whose names are {@code count} arguments from {@code first}.
     */
    public void elementsChanged(int first, int count) {
        isMade = true;
        firstName = first;
        names = count;
    }

    /**
     * Says that the shield has not kept a value of the command.
     *
     * @param isChange whether the key counts as changed all the same. A load that comes too late changes nothing
     */
    public void valueDropped(boolean isChange) {
        isMade = isChange || isDropped && isMade;
        isDropped = true;
    }

    /** Returns whether {@link #isMade} decides, even if the command is not tentative. */
    public boolean isDropped() {
        return isDropped;
    }

    /** Forgets what an earlier command has declared. */
    public void clear() {
        isMade = false;
        isDropped = false;
        names = 0;
    }

    public boolean isMade() {
        return isMade;
    }

    /** Returns the argument with the first element's name. */
    public int firstName() {
        return firstName;
    }

    /** Returns the number of named elements; 0 if the declaration concerns the whole key. */
    public int names() {
        return names;
    }
}
