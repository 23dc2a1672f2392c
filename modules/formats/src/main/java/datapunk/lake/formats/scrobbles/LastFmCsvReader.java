package datapunk.lake.formats.scrobbles;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.playback.Play;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import datapunk.lake.model.kind.Medium;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the tables that tools export from Last.fm, with a header or without one. */
public final class LastFmCsvReader implements FormatReader {
    /** Times without seconds never equal those of other tools, so they are matched like another service's. */
    private static final Feed MINUTES = new Feed("lastfm.minutes", Feed.Precision.MINUTE, false);

    private static final int TESTED_BYTES = 2048;
    private static final int TESTED_ROWS = 5;

    /** Seconds or milliseconds with an exponent or thousands separators, of which no digit was rounded away. */
    private static final Pattern REFORMATTED =
            Pattern.compile("\\d[.,](?:\\d{9}[Ee]\\+?0?9|\\d{12}[Ee]\\+?12)|\\d(?:[.,'’\\h]\\d{3}){3,4}");

    /** The numbers of the columns. */
    private record Columns(int artist, int album, int track, int time, int count) {
        static final Columns WITHOUT_HEADER = new Columns(0, 1, 2, 3, 4);

        static Optional<Columns> of(List<String> header) {
            List<String> names = header.stream()
                    // lastfmstats.com appends the user's name.
                    .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("^date#.*", "uts"))
                    .toList();
            int time = names.indexOf(names.contains("uts") ? "uts" : "utc_time");
            var found = new Columns(
                    names.indexOf("artist"), names.indexOf("album"), names.indexOf("track"), time, names.size());
            // A list of loved tracks has no album.
            return Optional.of(found).filter(_ -> time >= 0 && names.containsAll(List.of("artist", "album", "track")));
        }
    }

    @Override
    public String format() {
        return "lastfm-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Last.fm as CSV",
                "lastfm.ghan.nl/export, lastfmstats.com or benjaminbenben.com/lastfm-to-csv",
                "every scrobble with its time, track, artist and album (only a table with the column utc_time was tested on a real file)",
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

    /** Version 2 reads rows whose Unix time a spreadsheet has reformatted. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        if (table.has("artist", "track") && Columns.of(table.rows().getFirst()).isPresent()) {
            return 95;
        }
        // The name of an artist can start with a bracket, so the file may not look like a table.
        boolean mayBeTable = !table.rows().isEmpty() || head.startsWith('[');
        return mayBeTable && hasNoHeader(head) ? 80 : 0;
    }

    private static boolean hasNoHeader(ContentHead head) {
        if (!LastFm.WRITTEN_TIME
                .matcher(head.latin1(TESTED_BYTES).replace("\0", ""))
                .find()) {
            return false;
        }
        List<List<String>> rows = new CsvHead(CsvTable.firstRows(head, TESTED_ROWS + 1))
                .belowTitle().rows().stream()
                        .map(row -> row.size() > 4 && row.stream().skip(4).allMatch(String::isEmpty)
                                ? row.subList(0, 4)
                                : row)
                        .toList();
        // The last row may be cut.
        List<List<String>> tested = rows.size() > 1 ? rows.subList(0, rows.size() - 1) : rows;
        return rows.stream().anyMatch(row -> row.size() == 4 && isWrittenTime(row.getLast()))
                && tested.stream()
                        .allMatch(row -> row.size() == 4 && (row.getLast().isEmpty() || isWrittenTime(row.getLast())));
    }

    private static boolean isWrittenTime(String text) {
        return LastFm.WRITTEN_TIME.matcher(text).matches();
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        return table.has("artist", "track")
                ? table.describeMissing("a Last.fm history", "album", table.has("utc_time") ? "utc_time" : "uts")
                : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        if (!table.nextAsColumnsBelowTitle()) {
            return;
        }
        Optional<Columns> header = Columns.of(table.columns());
        Columns columns = header.orElse(Columns.WITHOUT_HEADER);
        Set<Integer> read = Set.copyOf(
                List.of(columns.artist(), columns.album(), columns.track(), columns.time(), table.column("utc_time")));
        CsvAttributes others = Play.otherColumns(table.columns(), read);
        Feed feed = header.isEmpty() || columns.time() == table.column("utc_time") ? MINUTES : LastFm.FEED;
        if (header.isEmpty()) {
            write(table, columns, others, feed, sink);
        }
        while (table.nextComplete(columns.count())) {
            write(table, columns, others, feed, sink);
        }
    }

    private static void write(CsvTable row, Columns columns, CsvAttributes others, Feed feed, Sink sink) {
        sink.count("scrobbles");
        OptionalLong time = LastFm.time(restoreDigits(row.get(columns.time())));
        boolean usesWrittenTime = time.isEmpty();
        if (usesWrittenTime) {
            time = LastFm.time(row.get(row.column("utc_time")));
        }
        if (time.isEmpty()) {
            // The name of the user, which may follow that of the column, does not belong in a report.
            row.rejectTime(
                    columns.time(),
                    Columns.of(row.columns()).isEmpty()
                            ? "date"
                            : row.columns().get(columns.time()).replaceFirst("#.*", ""));
            return;
        }
        if (usesWrittenTime) {
            sink.assumed("Rows without an exact uts have the time in utc_time, which has no seconds.");
        }
        String title = row.get(columns.track());
        String artist = row.get(columns.artist());
        new Play(usesWrittenTime ? MINUTES : feed, Medium.MUSIC, Span.at(time.getAsLong()), row.position())
                .named(title, row.get(columns.album()), artist)
                .writeRow(sink, row, others, artist, title);
    }

    private static String restoreDigits(String time) {
        return REFORMATTED.matcher(time).matches() ? time.replaceAll("[Ee].*|\\D", "") : time;
    }
}
