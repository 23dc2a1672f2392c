package datapunk.lake.formats.netflix;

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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code ViewingActivity.csv} of Netflix's full export, which covers all profiles of an account. */
public final class NetflixActivityReader implements FormatReader {
    private static final Feed FEED = new Feed("netflix", Feed.Precision.SECOND, false);
    private static final String PROFILE = "Profile Name";
    private static final String START = "Start Time";
    private static final String DURATION = "Duration";
    private static final String TITLE = "Title";
    private static final String SUPPLEMENTAL = "Supplemental Video Type";
    private static final Pattern LENGTH = Pattern.compile("(\\d{1,3}):([0-5]?\\d):([0-5]?\\d)");

    @Override
    public String format() {
        return "netflix-activity";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Netflix, full export",
                "netflix.com/account/getmyinfo; the file is ViewingActivity.csv",
                "every play with its start, length, title, profile and device; trailers and previews are marked",
                "ratings, searches and the other files of the export, which are kept as documents");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.DATE_ORDER, ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        return CsvHead.of(head).belowTitle().has(PROFILE, START, DURATION, TITLE) ? CERTAIN : 0;
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        return table.has(PROFILE, TITLE)
                ? table.describeMissing("Netflix's viewing activity", START, DURATION)
                : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        // A spreadsheet that saved the file has rewritten its dates.
        DatedTable.read(content, sink, START, (table, order) -> write(table, order, sink));
    }

    private static void write(CsvTable table, ReadOptions.DateOrder order, Sink sink) throws IOException {
        var columns = new Columns(
                table.column(PROFILE),
                table.column(START),
                table.column(DURATION),
                table.column(TITLE),
                table.column(SUPPLEMENTAL));
        CsvAttributes others = Play.otherColumns(table.columns(), columns.all());
        int device = table.column("Device Type");
        while (table.nextComplete(table.columns().size())) {
            sink.count("plays");
            OptionalLong start = ViewingDate.instant(table.get(columns.start()), order);
            String duration = table.get(columns.duration());
            long millis = millis(duration);
            if (start.isEmpty()) {
                table.rejectTime(columns.start(), START);
            } else if (millis < 0 && !duration.isEmpty()) {
                sink.reject("value-invalid", DURATION, table.position(), table.fragment());
            } else {
                long time = start.getAsLong();
                String profile = table.get(columns.profile());
                // Titles are translated, so they are not in the key. Two previews can start in the same second.
                new Play(
                                FEED,
                                Medium.VIDEO,
                                millis < 0 ? Span.at(time) : Span.between(time, time + millis),
                                table.position())
                        .named(table.get(columns.title()), "", "")
                        .put("profile", profile)
                        .put("supplemental", table.get(columns.supplemental()))
                        .writeRow(sink, table, others, profile, table.get(device), millis);
            }
        }
    }

    /** The length of {@code H:MM:SS}, or -1. */
    private static long millis(String duration) {
        Matcher parts = LENGTH.matcher(duration);
        return parts.matches()
                ? 3_600_000 * Long.parseLong(parts.group(1))
                        + 60_000 * Long.parseLong(parts.group(2))
                        + 1000 * Long.parseLong(parts.group(3))
                : -1;
    }

    private record Columns(int profile, int start, int duration, int title, int supplemental) {
        Set<Integer> all() {
            return Set.copyOf(List.of(profile, start, duration, title, supplemental));
        }
    }
}
