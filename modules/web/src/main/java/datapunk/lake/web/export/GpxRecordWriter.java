package datapunk.lake.web.export;

import datapunk.lake.model.Fix;
import datapunk.lake.model.Observation;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes points as GPX 1.1, with a track for each source, UTC day and device. */
final class GpxRecordWriter implements RecordWriter {
    private static final BigDecimal ANTIMERIDIAN = BigDecimal.valueOf(180);

    private record Track(String source, int day, long device) {}

    private final Writer out;
    private final RecordColumns columns;
    private @Nullable Track open;

    GpxRecordWriter(OutputStream target, RecordColumns columns) throws IOException {
        this.out = new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8));
        this.columns = columns;
        out.write(new Gpx().header(""));
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        List<Fix> fixes = page.stream()
                .map(Fix.class::cast)
                .sorted(Comparator.comparingInt(Fix::day).thenComparingLong(Fix::device))
                .toList();
        for (Fix fix : fixes) {
            var track = new Track(fix.feed().name(), fix.day(), fix.device());
            if (!track.equals(open)) {
                endTrack();
                String by = Objects.requireNonNullElse(columns.deviceName(fix.device()), track.source());
                out.write("<trk>" + Elements.xml("name", LocalDate.ofEpochDay(track.day()) + " " + by)
                        + Elements.xml("src", track.source()) + "<trkseg>\n");
                open = track;
            }
            writePoint(fix);
        }
    }

    private void writePoint(Fix fix) throws IOException {
        BigDecimal lon = RecordColumns.lon(fix);
        BigDecimal altitude = RecordColumns.scaled(fix.measurements().altitude(), 3);
        // The schema allows longitudes from -180 to below 180.
        out.write("<trkpt lat=\"" + RecordColumns.lat(fix).toPlainString() + "\" lon=\""
                + (lon.compareTo(ANTIMERIDIAN) == 0 ? "-180" : lon.toPlainString()) + "\">"
                + (altitude == null ? "" : "<ele>" + altitude.toPlainString() + "</ele>")
                + "<time>" + RecordColumns.time(fix.time()) + "</time></trkpt>\n");
    }

    private void endTrack() throws IOException {
        if (open != null) {
            out.write("</trkseg></trk>\n");
        }
    }

    @Override
    public void finish() throws IOException {
        endTrack();
        out.write(new Gpx().footer());
        out.flush();
    }
}
