package dev.torc.script.value;

/**
 * State that outlives a script, and that scripts on several threads share. A script works on a view of its own
 * ({@link LuaState#view}), so no other script changes its settings while it runs. Its changes count for all scripts
 * that begin after its end.
 *
 * <p>A lock in place of the views would let all scripts that use the state run only one at a time.
 *
 * @param <V> the view
 */
public interface Shared<V> {
    /** Returns a view for a script that uses this state for the first time. Any thread. */
    V open();

    /** Takes over what a script has changed in its view. Any thread. */
    void close(V view);
}
