package dev.torc.commands.feature.server.info;

import dev.torc.store.tags.TagFigures;

/** INFO's section about invalidations of tags. A server without tags has none. */
final class TagsSection {
    private TagsSection() {}

    static void tags(InfoSource now, InfoText out) {
        TagFigures figures = now.server().keyspace().invalidations().figures();
        if (figures.invalidated() == 0
                && figures.used() == 0
                && figures.refusedValues() == 0
                && figures.replacedNumbers() == 0) {
            return;
        }
        out.section("Tags");
        out.field("tag_invalidations", figures.invalidated())
                .field("tag_invalidation_hits", figures.hits())
                .field("tags_in_use", figures.used())
                .field("tags_remembered", figures.remembered())
                .field("tags_dropped_early", figures.dropped())
                .field("tag_voided_leases", figures.voidedLeases())
                .field("tag_refused_values", figures.refusedValues())
                .field("tag_numbers_replaced", figures.replacedNumbers())
                .field("tag_memory", figures.bytes());
    }
}
