package datapunk.lake.formats.dawarich;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ElementNames;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DawarichReaderTest {
    private static final Map<String, byte[]> SAMPLES = SampleFiles.all();
    private static final byte[] WHOLE = SAMPLES.get("dawarich.json");
    private static final byte[] POINTS = SAMPLES.get("dawarich.2025-04.lines.json");
    private static final String MANIFEST =
            "{\"format_version\":2,\"dawarich_version\":\"1.7.5\",\"counts\":{\"areas\":1,\"trips\":1,\"points\":2,\"visits\":4}}";

    private static CollectingSink read(byte[] bytes) {
        return CollectingSink.of(new DawarichReader(), bytes);
    }

    @Test
    void pointsKeepTheirMeasurementsButNotWhatChangesBetweenExports() {
        CollectingSink sink = read(POINTS);
        PositionRecord first = sink.positions().getFirst();
        assertEquals(
                List.of(1_744_070_400_000L, 12_370_000_000L, 51_340_000_000L),
                List.of(first.time(), first.lonE9(), first.latE9()));
        assertEquals(new PositionRecord.Details(12, Double.NaN, 112, 1.5, 90), first.measurements());
        assertEquals("SH", first.device());
        assertEquals("{\"battery_status\":1,\"ssid\":\"Attic\"}", first.attributes());
        assertEquals(PositionRecord.Details.UNKNOWN, sink.positions().getLast().measurements());
        assertEquals(
                List.of(80.0),
                sink.measurements().stream().map(MeasurementRecord::value).toList());
    }

    @Test
    void onlyConfirmedVisitsBecomeStays() {
        CollectingSink sink = read(WHOLE);
        List<ItemRecord> stays = sink.items(ObservationKind.STAY);
        assertEquals(
                List.of("Home", "Café Lind"),
                stays.stream().map(stay -> stay.texts().title()).toList());
        assertEquals(
                Span.between(1_744_070_400_000L, 1_744_073_400_000L),
                stays.getFirst().span());
        assertEquals(
                List.of(Optional.empty(), Optional.of(Shape.point(12.39, 51.35))),
                stays.stream().map(ItemRecord::shape).toList());
        assertEquals(
                List.of(4L, 1L, 1L),
                Stream.of("visits", "suggested_visits", "declined_visits")
                        .map(sink::counted)
                        .toList());
        assertEquals(
                "Good cake", sink.items(ObservationKind.PLACE).getLast().texts().body());
        assertFalse(sink.only(ObservationKind.MEMORY).attributes().contains("51.34"));
    }

    @Test
    void bothLayoutsGiveTheSameRecordsWithoutTheCopiesOfFiles() {
        byte[] copy = SampleFiles.of("gpx");
        CollectingSink older = RecordingVisitor.of(TestArchives.zip("data.json", WHOLE, "files/import_1_a.gpx", copy))
                .all();
        CollectingSink newer = RecordingVisitor.of(TestArchives.zip(
                        "areas.jsonl",
                        SAMPLES.get("dawarich.areas.jsonl"),
                        "files/export_2_a.zip",
                        TestArchives.zip("a.gpx", copy),
                        "manifest.json",
                        MANIFEST,
                        "trips.jsonl",
                        SAMPLES.get("dawarich.trips.jsonl"),
                        "points/2025/2025-04.jsonl",
                        POINTS,
                        "visits/2025/2025-04.jsonl",
                        SAMPLES.get("dawarich.visits.jsonl"),
                        "places.jsonl",
                        SAMPLES.get("dawarich.places.jsonl"),
                        "tags.jsonl",
                        "",
                        "settings.jsonl",
                        "{\"immich_api_key\":\"k\"}",
                        "tracks/2025/2025-04.jsonl",
                        "{\"distance\":1}"))
                .all();
        assertEquals(
                older.items().stream().map(ItemRecord::id).toList(),
                newer.items().stream().map(ItemRecord::id).toList());
        for (CollectingSink sink : List.of(older, newer)) {
            assertEquals(2, sink.positions().size());
            assertEquals(5, sink.items().size());
            assertEquals(4, sink.counted(ElementNames.DECLARED + "visits"));
            assertTrue(sink.assumptions.toString().contains("“files” was left out"));
        }
        assertFalse(RecordingVisitor.of(TestArchives.zip("files/import_1_a.gpx", copy))
                .all()
                .positions()
                .isEmpty());
    }

    @Test
    void aCutFileKeepsItsRecordsAndSaysSo() {
        CollectingSink lines = read(Arrays.copyOf(POINTS, POINTS.length - 9));
        CollectingSink whole = read(Arrays.copyOf(WHOLE, WHOLE.length - 30));
        assertEquals(
                List.of(1, 2),
                List.of(lines.positions().size(), whole.positions().size()));
        assertEquals(List.of(1, 1), List.of(lines.partial.size(), whole.partial.size()));
    }

    @Test
    void aTripIsReadHoweverLongItsPathIs() {
        String longer = "12.37 51.34, ".repeat(400_000);
        for (byte[] file : List.of(SAMPLES.get("dawarich.trips.jsonl"), WHOLE)) {
            CollectingSink sink = RecordingVisitor.of(TestArchives.text(
                            new String(file, StandardCharsets.UTF_8).replace("LINESTRING (", "LINESTRING (" + longer)))
                    .all();
            assertEquals(read(file).only(ObservationKind.MEMORY), sink.only(ObservationKind.MEMORY));
            assertEquals(
                    read(file).positions().stream()
                            .map(point -> point.position() + longer.length())
                            .toList(),
                    sink.positions().stream().map(PositionRecord::position).toList());
        }
    }

    @Test
    void invalidRowsAreRejected() {
        CollectingSink sink = CollectingSink.of(
                new DawarichReader(),
                "{'points':[{'longitude':1,'latitude':1},{'timestamp':1744070400,'longitude':1,'latitude':91}],"
                        + "'visits':[{'status':'merged'},{'status':'confirmed','started_at':'2025-04-08T02:00:00Z','ended_at':'soon'}]}");
        assertEquals(
                List.of(
                        "time-missing timestamp",
                        "latitude-out-of-range latitude",
                        "value-invalid status",
                        "time-invalid ended_at"),
                sink.reasons());
    }
}
