package datapunk.lake.search.quote;

import datapunk.lake.bus.store.feed.FeedItem;
import java.util.Optional;

/**
 * A sentence with its neighbours.
 *
 * @param core the sentence itself
 * @param coverage the share of the question, without its dates, that the passage and its surroundings have;
 *     a little more if it has a value of the expected type, and less if it lacks one or a name
 */
record ScoredPassage(Source source, String text, String core, float score, float coverage) {
    /** The body of a record, or a page of one of its files. Pages are counted from 1. */
    record Source(int doc, FeedItem item, Optional<FeedItem.FileText> file, int page) {}

    ScoredPassage addScore(float more) {
        return new ScoredPassage(source, text, core, score + more, coverage);
    }
}
