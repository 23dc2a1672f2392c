package datapunk.lake.formats.lakeexport;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.KnownDevice;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the table that the lake exports as "Every point". Each point goes back to the source and the device that the
 * table names, so a point that the lake still has is not added a second time.
 */
public final class LakePointsReader implements FormatReader {
    private static final List<String> WITH_NAMES = ExportLayout.POINT_COLUMNS;
    private static final List<String> COLUMNS = WITH_NAMES.subList(0, WITH_NAMES.indexOf("device_name"));
    private static final List<String> WITH_DETAILS = Stream.concat(
                    WITH_NAMES.stream(), Stream.of("kind", "vertical_accuracy", "activities", "attributes", "flags"))
            .toList();
    private static final int ACCURACY = COLUMNS.indexOf("accuracy");
    private static final int ALTITUDE = COLUMNS.indexOf("altitude");
    private static final int SPEED = COLUMNS.indexOf("speed");
    private static final int COURSE = COLUMNS.indexOf("course");
    private static final int METHOD = COLUMNS.indexOf("method");
    private static final int DEVICE = COLUMNS.indexOf("device");
    private static final int SOURCE = COLUMNS.indexOf("source");
    private static final int DEVICE_NAME = WITH_NAMES.indexOf("device_name");

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
    private static final Pattern FEED = Pattern.compile("[a-z0-9._-]{1,100}");
    private static final Pattern DEVICE_ID = Pattern.compile("([0-9a-f]{16})?");

    @Override
    public String format() {
        return "lake-points";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Datapunk Lake points",
                "the export of all points in a lake's settings",
                "points with their original source and device, so existing points are not duplicated",
                "vertical accuracy, activities and attributes");
    }

    /** A table that a spreadsheet has rewritten has other times, and is read like any other table. */
    @Override
    public int certainty(ContentHead head) {
        List<List<String>> rows = CsvHead.of(head).rows();
        boolean own = rows.size() > 1
                && List.of(COLUMNS, WITH_NAMES, WITH_DETAILS).contains(rows.getFirst())
                && TIME.matcher(rows.get(1).getFirst()).matches();
        return own ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        if (!table.nextAsColumns() || !table.columns().containsAll(COLUMNS)) {
            sink.partial("This table does not have the columns of a Datapunk Lake export.");
            return;
        }
        if (table.columns().equals(WITH_DETAILS)) {
            sink.assumed("The columns after device_name were not imported. An export as NDJSON or ZIP keeps them.");
        }
        var position = new StatedPosition();
        while (table.next()) {
            sink.count("rows");
            OptionalLong time = TimestampParser.millis(table.get(0));
            position.parse("lon", table.get(1), "lat", table.get(2));
            Optional<String> invalid = invalidColumn(table);
            if (time.isEmpty()) {
                sink.reject("time-invalid", "time", table.position(), table.fragment());
            } else if (!position.rejectReason().isEmpty()) {
                sink.reject(position.rejectReason(), position.rejectField(), table.position(), table.fragment());
            } else if (invalid.isPresent()) {
                sink.reject("value-invalid", invalid.get(), table.position(), table.fragment());
            } else {
                sink.record(point(table, time.getAsLong(), position));
            }
        }
    }

    private static Optional<String> invalidColumn(CsvTable row) {
        return IntStream.rangeClosed(ACCURACY, SOURCE)
                .filter(column -> !isValid(column, row.get(column)))
                .mapToObj(COLUMNS::get)
                .findFirst();
    }

    private static boolean isValid(int column, String value) {
        if (column == SOURCE || column == DEVICE) {
            return (column == SOURCE ? FEED : DEVICE_ID).matcher(value).matches();
        }
        return column == METHOD || value.isEmpty() || !Double.isNaN(DecimalNumbers.parse(value));
    }

    private static PositionRecord point(CsvTable row, long time, StatedPosition position) {
        var details = new PositionRecord.Details(
                DecimalNumbers.parse(row.get(ACCURACY)),
                Double.NaN,
                DecimalNumbers.parse(row.get(ALTITUDE)),
                DecimalNumbers.parse(row.get(SPEED)),
                DecimalNumbers.parse(row.get(COURSE)));
        return new PositionRecord(
                Feed.measured(row.get(SOURCE)),
                time,
                position.lon(),
                position.lat(),
                details,
                row.get(METHOD).isEmpty() ? null : row.get(METHOD),
                device(row),
                ActivitySamples.NONE,
                null,
                0,
                row.position());
    }

    private static @Nullable String device(CsvTable row) {
        // The export puts an apostrophe before a name that a spreadsheet would evaluate.
        String name = row.get(DEVICE_NAME).replaceFirst("^'(?=\\s*[=+\\-@])", "");
        return row.get(DEVICE).isEmpty() ? null : KnownDevice.tag(HexFormat.fromHexDigitsToLong(row.get(DEVICE)), name);
    }
}
