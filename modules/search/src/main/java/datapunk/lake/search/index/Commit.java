package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedApi.Head;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import java.util.Map;
import java.util.UUID;

/**
 * What an index knows about itself. It is stored in Lucene's commit data, so it cannot disagree with the documents.
 *
 * @param build new whenever the index starts from nothing
 * @param epoch of the change feed
 * @param seen the newest generation that the documents may reflect; days are read as they are, so it can be past the
 *     watermark
 */
record Commit(String format, String build, String epoch, Watermark watermark, long seen) {
    /** There is no index. */
    static final Commit NONE = new Commit("", "", "", Watermark.START, 0);

    /** An empty index of this feed. */
    static Commit first(Head head) {
        return new Commit(Documents.FORMAT, UUID.randomUUID().toString(), head.epoch(), Watermark.START, 0);
    }

    static Commit of(Map<String, String> data) {
        return new Commit(
                data.getOrDefault("format", ""),
                data.getOrDefault("build", ""),
                data.getOrDefault("epoch", ""),
                new Watermark(
                        Long.parseLong(data.getOrDefault("generation", "0")),
                        Long.parseLong(data.getOrDefault("stream", "0")),
                        Integer.parseInt(data.getOrDefault("day", "0"))),
                Long.parseLong(data.getOrDefault("seen", data.getOrDefault("generation", "0"))));
    }

    Map<String, String> data() {
        return Map.of(
                "format",
                format,
                "build",
                build,
                "epoch",
                epoch,
                "generation",
                Long.toString(watermark.generation()),
                "stream",
                Long.toString(watermark.stream()),
                "day",
                Integer.toString(watermark.day()),
                "seen",
                Long.toString(seen));
    }

    Commit at(Watermark next, Head latest) {
        return new Commit(format, build, epoch, next, latest.generation());
    }

    /** Whether the index belongs to this database. One that has seen a commit that is gone does not. */
    boolean belongsTo(Head head) {
        return format.equals(Documents.FORMAT)
                && epoch.equals(head.epoch())
                && seen <= head.generation()
                && !head.isDiscarded(seen);
    }

    /** Whether the index has everything up to this head. */
    boolean covers(Head head) {
        return epoch.equals(head.epoch())
                && !head.isDiscarded(seen)
                && (watermark.generation() > head.generation() || watermark.equals(Watermark.after(head.generation())));
    }
}
