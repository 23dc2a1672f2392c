package datapunk.lake.formats.strava;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads {@code activities.csv} of a Strava export, in any language: each activity is a workout. The recordings themselves
 * are files of their own beside it, in GPX, FIT or TCX.
 */
public final class StravaActivitiesReader implements FormatReader {

    @Override
    public String format() {
        return "strava-export";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Strava",
                "Strava, “Download or delete your account”, “Request your archive”",
                "all activities with text, statistics, gear and the name of the recording file",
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
        CsvHead table = CsvHead.of(head).belowTitle();
        if (table.has("Activity ID", "Activity Date", "Activity Type")) {
            return 95;
        }
        if (table.rows().isEmpty()) {
            return 0;
        }
        List<String> names = table.rows().getFirst();
        boolean whole = names.size() > 30 && ActivityColumns.exactElapsed(names) > 0;
        return whole || table.has("id", "date", "name", "type", "elapsed_time", "filename") ? 90 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumnsBelowTitle();
        sink.count("columns", table.columns().size());
        var activities = new ActivityParser(table, sink);
        long rows = 0;
        while (table.next()) {
            activities.activity();
            rows++;
        }
        sink.count("data_rows", rows);
    }
}
