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
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the tables of playlists and subscriptions that YouTube gives since 2021. The names of their columns are in the
 * language of the person, so the values tell what a row is. The name of a playlist is the name of its file.
 */
public final class YoutubeListsReader implements FormatReader {
    /** Ends of the names of files, which do not belong to the name of a playlist. */
    private static final List<String> ENDINGS = List.of(".csv", "-videos", " videos");

    /** What a row of these tables is. */
    private enum Row {
        FILM("playlistItems"),
        CHANNEL("subscriptions"),
        PLAYLIST("playlists"),
        NAMES("headers");

        private final String count;

        Row(String count) {
            this.count = count;
        }

        static Row of(List<String> cells) {
            YoutubeValue first = YoutubeValue.of(cells.getFirst());
            YoutubeValue second = cells.size() < 2 ? YoutubeValue.OTHER : YoutubeValue.of(cells.get(1));
            if (first == YoutubeValue.VIDEO && second == YoutubeValue.TIME && cells.size() == 2) {
                return FILM;
            }
            if (first == YoutubeValue.CHANNEL && second == YoutubeValue.ADDRESS && cells.size() == 3) {
                return CHANNEL;
            }
            return first == YoutubeValue.PLAYLIST && cells.size() > 4 ? PLAYLIST : NAMES;
        }
    }

    @Override
    public String format() {
        return "google-youtube-lists";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "YouTube playlists and subscriptions",
                "Google Takeout, “YouTube and YouTube Music”, “playlists” and “subscriptions”",
                "playlists with their videos; subscribed channels",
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
        boolean any = table.rows().stream().limit(4).anyMatch(row -> Row.of(row) != Row.NAMES);
        return any ? 80 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        var attributes = new AttributesBuilder();
        String playlist = playlist(content.name());
        List<String> names = List.of();
        while (table.next()) {
            List<String> cells = table.cells();
            Row row = Row.of(cells);
            sink.count(row.count);
            if (row == Row.NAMES) {
                names = cells;
                continue;
            }
            for (int i = 0; i < cells.size(); i++) {
                if (!cells.get(i).isEmpty()) {
                    attributes.put(i < names.size() ? names.get(i) : "column " + (i + 1), cells.get(i));
                }
            }
            if (row == Row.FILM && !playlist.isEmpty()) {
                attributes.put("playlist", playlist);
            }
            sink.record(item(row, cells, table.position())
                    .attributes(attributes.build())
                    .build());
        }
    }

    private static ItemRecord.Builder item(Row row, List<String> cells, long position) {
        ItemRecord.Builder item = ItemRecord.of(YoutubeLikesReader.FEED, ObservationKind.APP_USE, position)
                .key(cells.getFirst());
        return switch (row) {
            case FILM -> item.at(YoutubeValue.time(cells.get(1))).links(List.of(YoutubeValue.link(cells.getFirst())));
            case CHANNEL -> item.title(cells.get(2)).links(List.of(cells.get(1)));
            case PLAYLIST, NAMES -> item.at(created(cells)).title(title(cells));
        };
    }

    private static OptionalLong created(List<String> cells) {
        return cells.stream()
                .filter(cell -> YoutubeValue.of(cell) == YoutubeValue.TIME)
                .findFirst()
                .map(YoutubeValue::time)
                .orElse(OptionalLong.empty());
    }

    /** The first text beside the identifiers and times that is no yes or no. */
    private static String title(List<String> cells) {
        return cells.stream()
                .skip(1)
                .filter(cell -> YoutubeValue.of(cell) == YoutubeValue.OTHER && !cell.isEmpty())
                .filter(cell -> !cell.equalsIgnoreCase("true") && !cell.equalsIgnoreCase("false"))
                .findFirst()
                .orElse("");
    }

    private static String playlist(String file) {
        String name = file;
        for (String ending : ENDINGS) {
            name = name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : name;
        }
        return name;
    }
}
