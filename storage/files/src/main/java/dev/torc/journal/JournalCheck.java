package dev.torc.journal;

/**
 * The result of a scan.
 *
 * @param segments number of files that were read
 * @param frames number of frames from the requested position on
 * @param effects number of effects in those frames
 * @param startPosition the requested position
 * @param endPosition end of the files; before the requested position if files are missing
 * @param tornFile file with an incomplete end, or an empty string
 * @param tornOffset offset of the incomplete end in that file; within the header the whole file is incomplete
 * @param tornBytes size of the incomplete end in bytes
 * @param tornReason problem with its first bytes
 * @param epochs epochs in the newest header
 */
public record JournalCheck(
        int segments,
        long frames,
        long effects,
        long startPosition,
        long endPosition,
        String tornFile,
        long tornOffset,
        long tornBytes,
        String tornReason,
        EpochTable epochs) {
    /** Returns the result for a log that begins at a position and has no files. */
    public static JournalCheck none(long position, EpochTable epochs) {
        return new JournalCheck(0, 0, 0, position, position, "", 0, 0, "", epochs);
    }

    public boolean isTorn() {
        return !tornFile.isEmpty();
    }
}
