package datapunk.lake.formats.netflix;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.DateOrder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.RecentCounts;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.health.CalendarDay;
import datapunk.lake.formats.playback.Play;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Span;
import datapunk.lake.model.kind.Medium;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Reads the short viewing history of one profile. */
public final class NetflixHistoryReader implements FormatReader {
    private static final Feed FEED = CalendarDay.feed("netflix.history");
    private static final long DAY = 86_400_000;
    private static final String TITLE = "Title";
    private static final String DATE = "Date";
    private static final String FILE = "NetflixViewingHistory";

    @Override
    public String format() {
        return "netflix-history";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Netflix, viewing history of a profile",
                "netflix.com/viewingactivity, “Download all”",
                "every title with its date; the file has no times, lengths or profile",
                "");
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
        CsvHead table = CsvHead.of(head).belowTitle();
        // Many other tables have a title and a date among their columns.
        return hasDatedTitles(table)
                        && (head.name().startsWith(FILE)
                                || table.rows().getFirst().stream()
                                                .filter(name -> !name.isEmpty())
                                                .count()
                                        == 2)
                ? 80
                : 0;
    }

    private static boolean hasDatedTitles(CsvHead table) {
        return table.has(TITLE, DATE)
                && table.rows().stream()
                        .flatMap(List::stream)
                        .flatMap(cell -> ViewingDate.parse(cell).stream())
                        .anyMatch(date -> date.seconds().isEmpty());
    }

    /** Many tables have titles and dates. */
    @Override
    public boolean isMeantFor(ContentHead head) {
        return false;
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        return hasDatedTitles(table)
                ? Optional.of("It resembles a Netflix viewing history, but has other columns besides Title and Date."
                        + " If it is one, delete them or name the file " + FILE + ".csv.")
                : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        DatedTable.read(content, sink, DATE, (table, order) -> write(table, order, sink));
    }

    private static void write(CsvTable table, DateOrder order, Sink sink) throws IOException {
        int title = table.column(TITLE);
        int date = table.column(DATE);
        CsvAttributes others = Play.otherColumns(table.columns(), Set.copyOf(List.of(title, date)));
        var ordinals = new RecentCounts();
        while (table.nextComplete(2)) {
            sink.count("plays");
            OptionalLong day = ViewingDate.parse(table.get(date))
                    .filter(written -> written.seconds().isEmpty())
                    .map(written -> written.epochDay(order))
                    .orElse(OptionalLong.empty());
            if (day.isEmpty()) {
                table.rejectTime(date, DATE);
            } else {
                long start = day.getAsLong() * DAY;
                String name = table.get(title);
                new Play(FEED, Medium.VIDEO, Span.between(start, start + DAY), table.position())
                        .named(name, "", "")
                        .allDay()
                        .writeRow(sink, table, others, name, ordinals.add(start, name));
            }
        }
    }
}
