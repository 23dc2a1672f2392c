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
 */
record Commit(String format, String build, String epoch, Watermark watermark) {
    /** There is no index. */
    static final Commit NONE = new Commit("", "", "", Watermark.START);

    /** An empty index of this feed. */
    static Commit first(Head head) {
        return new Commit(Documents.FORMAT, UUID.randomUUID().toString(), head.epoch(), Watermark.START);
    }

    static Commit of(Map<String, String> data) {
        return new Commit(
                data.getOrDefault("format", ""),
                data.getOrDefault("build", ""),
                data.getOrDefault("epoch", ""),
                new Watermark(
                        Long.parseLong(data.getOrDefault("generation", "0")),
                        Long.parseLong(data.getOrDefault("stream", "0")),
                        Integer.parseInt(data.getOrDefault("day", "0"))));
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
                Integer.toString(watermark.day()));
    }

    Commit at(Watermark next) {
        return new Commit(format, build, epoch, next);
    }

    /** Whether the index belongs to this database. One that is ahead of it was made before a restore. */
    boolean belongsTo(Head head) {
        return format.equals(Documents.FORMAT)
                && epoch.equals(head.epoch())
                && watermark.generation() <= head.generation();
    }

    /** Whether the index has everything up to this head. */
    boolean covers(Head head) {
        return epoch.equals(head.epoch())
                && (watermark.generation() > head.generation() || watermark.equals(Watermark.after(head.generation())));
    }
}
