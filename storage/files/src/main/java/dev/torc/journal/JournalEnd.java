package dev.torc.journal;

import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import java.io.IOException;

/**
 * The end of a journal's files, which is found without reading their frames.
 *
 * @param epoch newest epoch, or {@link Epoch#NONE} if the files have none
 * @param mostPosition position that no frame exceeds
 */
public record JournalEnd(Epoch epoch, long mostPosition) {
    /** @throws IOException if the files cannot be read */
    public static JournalEnd of(Storage storage) throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            return new JournalEnd(
                    JournalScan.newestEpochs(storage, pages, JournalFiles.list(storage))
                            .newest(),
                    JournalFiles.positionBehind(storage));
        }
    }
}
