package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.time.ZonelessTimes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the CSV files in which Google repeats Fitbit's data. Recent data may be only in these. */
public final class FitbitCsvReader implements FormatReader {
    @Override
    public String format() {
        return "fitbit-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Fitbit (CSV)",
                "Google Takeout, “Fitbit” or “Google Health”, folders ending in “_GoogleData”",
                "steps, distance, calories, floors, heart rate, resting heart rate, weight and body fat with their"
                        + " device; sleep with its stages, and workouts (body fat was not tested on a real file)",
                "workouts that are marked as deleted (only counted); other series are kept as documents");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ZONE, ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head);
        if (table.rows().isEmpty()) {
            return 0;
        }
        List<String> header = table.rows().getFirst();
        boolean isSeries = CsvSeries.of(header, head.name())
                .filter(series -> table.has(CsvSeries.SOURCE) || series.isDistinct(head.name()))
                .isPresent();
        return isSeries || CsvLogs.of(header).isPresent() ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumns();
        Optional<CsvSeries> series = CsvSeries.of(table.columns(), content.name());
        Optional<CsvLogs> logs = CsvLogs.of(table.columns());
        if (series.isPresent()) {
            series.get().read(table, new ZonelessTimes(content.options(), sink), sink);
        } else if (logs.isPresent()) {
            logs.get().read(table, content, sink);
        } else {
            sink.partial("This table does not have the columns of a Fitbit export. Import the original file.");
        }
    }
}
