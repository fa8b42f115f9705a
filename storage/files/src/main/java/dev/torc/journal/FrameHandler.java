package dev.torc.journal;

/** Receives frames in order. */
@FunctionalInterface
public interface FrameHandler {
    /**
     * Receives a complete frame. {@link Effects#of} reads its effects.
     *
     * @param frame address of the frame, valid during the call
     * @param length size in bytes
     * @param position position of the frame
     * @param nextPosition position of the next frame
     */
    void frame(long frame, long length, long position, long nextPosition);
}
