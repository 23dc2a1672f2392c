package datapunk.lake.formats.youtube;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the tables of comments and of messages in live chats. Their columns have changed their names and order again and
 * again, and some have no names at all, so the values tell what they are.
 */
public final class YoutubeCommentsReader implements FormatReader {
    private static final Feed FEED = new Feed("google.youtube.comments", Feed.Precision.SECOND, false);

    /** Live chats may have no names of columns; then they are these. */
    private static final List<String> CHAT_COLUMNS =
            List.of("Live Chat ID", "Channel ID", "Live Chat Create Timestamp", "Price", "Video ID", "Live Chat Text");

    @Override
    public String format() {
        return "google-youtube-comments";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "YouTube comments",
                "Google Takeout, “YouTube and YouTube Music”, “comments” and “live chats”",
                "comments and live chat messages",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head);
        if (table.has("Comment ID", "Channel ID") || table.has("Live Chat ID", "Channel ID")) {
            return 90;
        }
        return table.rows().stream().anyMatch(YoutubeCommentsReader::isComment) ? 85 : 0;
    }

    private static boolean isComment(List<String> row) {
        List<YoutubeValue> kinds = row.stream().map(YoutubeValue::of).toList();
        return kinds.contains(YoutubeValue.CHANNEL)
                && kinds.contains(YoutubeValue.TIME)
                && kinds.contains(YoutubeValue.TEXT);
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        if (!table.next()) {
            sink.partial("This table has no rows.");
            return;
        }
        sink.count("columns", table.size());
        List<String> names = table.cells();
        boolean named = names.stream().noneMatch(cell -> YoutubeValue.of(cell) == YoutubeValue.TIME);
        var comments = new Comments(named ? names : CHAT_COLUMNS, sink);
        if (!named) {
            comments.add(table);
        }
        while (table.next()) {
            if (table.size() > 1 || !table.get(0).isEmpty()) {
                comments.add(table);
            }
        }
    }

    /** The comments of one table. @param names of its columns */
    private record Comments(List<String> names, Sink sink, AttributesBuilder attributes) {
        Comments(List<String> names, Sink sink) {
            this(names, sink, new AttributesBuilder());
        }

        /** Adds the row at which the table is. */
        void add(CsvTable table) {
            sink.count("rows");
            OptionalLong time = OptionalLong.empty();
            String id = "";
            String text = "";
            List<String> links = List.of();
            for (int i = 0; i < table.size(); i++) {
                String value = table.get(i);
                YoutubeValue kind = YoutubeValue.of(value);
                if (kind == YoutubeValue.TIME && time.isEmpty()) {
                    time = YoutubeValue.time(value);
                } else if (kind == YoutubeValue.IDENTIFIER && id.isEmpty()) {
                    id = value;
                } else if (kind == YoutubeValue.VIDEO) {
                    links = List.of(YoutubeValue.link(value));
                }
                if (kind == YoutubeValue.TEXT) {
                    text = CommentText.of(value);
                } else if (!value.isEmpty()) {
                    attributes.put(i < names.size() ? names.get(i) : "column " + (i + 1), value);
                }
            }
            String stated = attributes.build();
            if (time.isEmpty()) {
                sink.reject(
                        "time-missing", "", table.position(), table.fragment().replace('\0', ' '));
                return;
            }
            sink.record(ItemRecord.of(FEED, ObservationKind.MESSAGE, table.position())
                    .at(time)
                    .key(id.isEmpty() ? text : id)
                    .body(text)
                    .links(links)
                    .attributes(stated)
                    .build());
        }
    }
}
