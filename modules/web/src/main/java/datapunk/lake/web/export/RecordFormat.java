package datapunk.lake.web.export;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.export.JsonRecordWriter;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.model.export.RecordWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Set;

/** The file formats for points, measurements and items. */
public enum RecordFormat {
    NDJSON("application/x-ndjson"),
    CSV("text/csv; charset=utf-8"),
    GEOJSON("application/geo+json"),
    GPX("application/gpx+xml"),
    PARQUET("application/vnd.apache.parquet"),
    VCF("text/vcard; charset=utf-8"),
    ICS("text/calendar; charset=utf-8");

    private final String mediaType;

    RecordFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    /** The value of {@code Content-Type}. */
    public String mediaType() {
        return mediaType;
    }

    /** The name used in the API, which is also the file extension. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether one file can hold records of these kinds. */
    public boolean fits(Set<ObservationKind> kinds) {
        Set<RecordShape> shapes = RecordShape.of(kinds);
        return switch (this) {
            case NDJSON -> true;
            case CSV, PARQUET -> shapes.size() == 1;
            case GEOJSON -> !shapes.contains(RecordShape.MEASUREMENTS);
            case GPX -> shapes.equals(Set.of(RecordShape.POINTS));
            case VCF -> kinds.equals(Set.of(ObservationKind.CONTACT));
            case ICS -> Set.of(ObservationKind.EVENT, ObservationKind.TASK).containsAll(kinds);
        };
    }

    /** Starts a file for records that it {@link #fits}. */
    public RecordWriter open(OutputStream out, Set<ObservationKind> kinds, RecordColumns columns) throws IOException {
        return switch (this) {
            case NDJSON -> new JsonRecordWriter(out, columns, false);
            case GEOJSON -> new JsonRecordWriter(out, columns, true);
            case CSV -> new CsvRecordWriter(out, kinds, columns);
            case PARQUET ->
                new ParquetRecordWriter(out, RecordShape.of(kinds.iterator().next()), columns);
            case GPX -> new GpxRecordWriter(out, columns);
            case VCF -> new VcardWriter(out);
            case ICS -> new CalendarWriter(out);
        };
    }
}
