package dev.torc.values;

import org.jspecify.annotations.Nullable;

/** Read-only access to the bytes of a collection that another object owns. */
public final class View extends Space {
    private @Nullable Nodes nodes;
    private int view = Nodes.LIVE;

    /** Points at the bytes of a packed collection. */
    public View of(long address, int bytes) {
        return of(address, bytes, null, Nodes.LIVE);
    }

    /**
     * Points this object at a collection's bytes.
     *
     * @param of the nodes of a large collection, otherwise null
     * @param in the view in which the nodes are read, or {@link Nodes#LIVE} for their current state
     */
    public View of(long address, int bytes, @Nullable Nodes of, int in) {
        base = address;
        length = bytes;
        nodes = of;
        view = in;
        return this;
    }

    @Override
    protected Nodes nodes() {
        Nodes of = nodes;
        if (of == null) {
            throw new IllegalStateException("a large collection without its nodes");
        }
        return of;
    }

    @Override
    protected int view() {
        return view;
    }

    @Override
    protected void own() {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    protected boolean resizeInPlace(int newLength) {
        return false;
    }

    @Override
    protected long renew(long newLength) {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    protected void settle() {}
}
