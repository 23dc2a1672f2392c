package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.DateOrder;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.model.Feed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads tables (CSV) of positions, whoever wrote them: the names of the columns and the first rows tell what they mean
 * ({@link TrackLayout}). A row with a time is a fix, with a beginning and an end a stay or a move, with a name but no time
 * a place. Positions without any of them are a path.
 */
public final class CsvTrackReader implements FormatReader {
    static final Feed FEED = Feed.measured("csv");
    private static final int START = ContentHead.LENGTH;

    @Override
    public String format() {
        return "csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Location tables (CSV)",
                "GPSLogger, Traccar, Columbus and other loggers, and many apps",
                "points with accuracy, altitude, speed and device; battery, heart rate and other"
                        + " measurements; stays, moves, paths and places; all other columns unchanged",
                "");
    }

    @Override
    public int version() {
        return 2;
    }

    /** Version 1 made paths and places of rows whose time it did not recognise. */
    @Override
    public int oldestCorrectVersion() {
        return 2;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return EnumSet.of(ReadOptions.Option.ZONE, ReadOptions.Option.DATE_ORDER, ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        if (head.latin1(5).equals("%PDF-") || CsvHead.of(head).rows().isEmpty()) {
            return 0;
        }
        try {
            return TrackLayout.of(head.stream().readAllBytes(), ReadOptions.NONE)
                    .map(CsvTrackReader::certainty)
                    .orElse(0);
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot fail", e);
        }
    }

    /** Rows before the names are rather the mark of another format. */
    private static int certainty(TrackLayout layout) {
        return layout.rows().preamble() > 0 ? 30 : layout.columns().isTimed() ? 70 : 50;
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        List<List<String>> rows = CsvHead.of(head).rows();
        int width = rows.stream().mapToInt(List::size).max().orElse(0);
        if (width < 2 || rows.stream().filter(row -> row.size() == width).count() < 2) {
            return Optional.empty();
        }
        TrackColumns columns = rows.stream()
                .map(TrackColumns::of)
                .filter(found -> found.has(Role.LATITUDE) || found.has(Role.LONGITUDE) || found.hasOnlyXy())
                .findFirst()
                .orElseGet(() -> TrackColumns.of(List.of()));
        return Optional.of(missing(columns));
    }

    @Override
    public boolean isMeantFor(ContentHead head) {
        return whatIsMissing(head)
                .filter(advice -> !advice.equals(missing(TrackColumns.of(List.of()))))
                .isPresent();
    }

    private static String missing(TrackColumns columns) {
        if (columns.has(Role.LATITUDE) && columns.has(Role.LONGITUDE)) {
            return "The latitude and longitude columns contain no valid coordinates in degrees.";
        }
        if (columns.hasOnlyXy()) {
            return "Found no latitude and longitude columns, and X and Y do not look like a timed track in"
                    + " degrees. If they are degrees, rename them to \"longitude\" and \"latitude\".";
        }
        if (!columns.has(Role.LATITUDE) && !columns.has(Role.LONGITUDE)) {
            return "If it is an export that was edited, import the original file instead. Found no latitude and longitude columns;"
                    + " if it has locations, name the columns \"latitude\", \"longitude\" and \"time\".";
        }
        String missing = columns.has(Role.LATITUDE) ? "longitude column" : "latitude column";
        return "Found no " + missing + ". To import points, name the columns \"latitude\", \"longitude\" and \"time\".";
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        read(content, 0, sink);
    }

    /** Reads a table whose spreadsheet day numbers begin this many days after the usual 30 December 1899. */
    public void read(Content content, int dayShift, Sink sink) throws IOException {
        ReadOptions options = content.options();
        byte[] start = content.bytes().readNBytes(START);
        Optional<TrackLayout> found = TrackLayout.of(start, options);
        if (found.isEmpty()) {
            sink.partial("Found no latitude and longitude columns."
                    + (options.encoding().isPresent() ? " Check the encoding, or use --encoding auto." : ""));
            return;
        }
        TrackLayout layout = found.get().withDayShift(dayShift);
        layout.assumptions().forEach(sink::assumed);
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        DateOrder dates = layout.firstDates();
        if (!dates.matters() || start.length < START || dates.chosen(options).isPresent()) {
            read(all, layout.with(dates.decide(options, sink)), options, sink);
            return;
        }
        var twice = new RewindableInput(all);
        try {
            DateOrder whole = scan(twice, layout, options);
            twice.rewind();
            read(twice, layout.with(whole.decide(options, sink)), options, sink);
        } finally {
            twice.release();
        }
    }

    private static DateOrder scan(InputStream in, TrackLayout layout, ReadOptions options) {
        DateOrder dates = TrackDates.create(layout);
        try {
            TrackDates.scan(dates, layout, layout.rows().atNames(CsvTable.of(in, options, null)));
        } catch (IOException _) {
            // The rows before the damage decide; the second pass reports it.
        }
        return dates;
    }

    private static void read(InputStream in, TrackLayout layout, ReadOptions options, Sink sink) throws IOException {
        CsvTable table = layout.rows().atNames(CsvTable.of(in, options, sink));
        sink.count("columns", table.columns().size());
        new TrackRows(layout, options, sink).read(table);
    }
}
