package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.geojson.GeoJsonReader;
import datapunk.lake.formats.gpx.GpxReader;
import datapunk.lake.formats.kml.KmlReader;
import datapunk.lake.formats.tcx.TcxReader;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Oversized values, times without a zone and undeclared encodings in GPX, TCX, KML and GeoJSON. */
final class TrackLimitsTest {
    private static final String UTC = "2021-04-03T10:00:00Z";
    private static final String LOCAL = "2021-04-03T10:00:00";
    private static final Map<String, String> XML_VALUES = Map.of(
            "<a>".repeat(200_000) + "</a>".repeat(200_000), "value-too-deep",
            "<a>" + "x".repeat(3 << 20) + "</a>", "value-too-long",
            "<a><![CDATA[" + "x".repeat(3 << 20) + "]]></a>", "value-too-long",
            "<a b='" + "x&amp;".repeat(1 << 19) + "' c='1'/>", "value-too-long");

    private static String gpxPoint(String time, String more) {
        return "<trkpt lat='48.1' lon='11.5'><time>" + time + "</time><extensions>" + more + "</extensions></trkpt>";
    }

    private static String tcxPoint(String time, String more) {
        return "<Trackpoint><Time>" + time + "</Time><Position><LatitudeDegrees>48.1</LatitudeDegrees>"
                + "<LongitudeDegrees>11.5</LongitudeDegrees></Position>" + more + "</Trackpoint>";
    }

    private static String placemark(String more) {
        return "<Placemark>" + more + "<Point><coordinates>11.5,48.1</coordinates></Point></Placemark>";
    }

    private static String feature(String properties) {
        return "{'properties':{" + properties
                + "},'type':'Feature','geometry':{'type':'Point','coordinates':[11.5,48.1]}}";
    }

    private static void assertOneRejected(CollectingSink sink, String reason, int position, int kept) {
        assertEquals(
                List.of(reason),
                sink.rejects.stream().map(CollectingSink.Reject::reason).toList());
        assertEquals(position, sink.rejects.getFirst().position());
        assertEquals(List.of(), sink.partial);
        assertEquals(
                kept,
                sink.positions().size() + sink.items(ObservationKind.PLACE).size());
    }

    private static void assertSecondRejected(
            FormatReader reader, String before, String bad, String after, String reason) {
        assertOneRejected(CollectingSink.of(reader, before + bad + after), reason, before.length(), 2);
    }

    @Test
    void anOversizedXmlValueCostsOnlyItsRecord() {
        XML_VALUES.forEach((value, reason) -> {
            assertSecondRejected(
                    new GpxReader(),
                    "<gpx><trk>" + gpxPoint(UTC, ""),
                    gpxPoint(UTC, value),
                    gpxPoint(UTC, "") + "</trk></gpx>",
                    reason);
            assertSecondRejected(
                    new TcxReader(),
                    "<Activity>" + tcxPoint(UTC, ""),
                    tcxPoint(UTC, value),
                    tcxPoint(UTC, "") + "</Activity>",
                    reason);
            assertSecondRejected(
                    new KmlReader(), "<kml>" + placemark(""), placemark(value), placemark("") + "</kml>", reason);
        });
    }

    @Test
    void anOversizedValueOutsideThePointsCostsNoPoint() {
        String deep = "<a>".repeat(500) + "</a>".repeat(500);
        CollectingSink sink = CollectingSink.of(
                new GpxReader(), "<gpx>" + deep + "<trk>" + gpxPoint(UTC, "") + deep + "</trk></gpx>");
        assertEquals(1, sink.positions().size());
        assertEquals(List.of("value-too-deep a", "value-too-deep a"), sink.reasons());
    }

    @Test
    void anOversizedGeoJsonValueCostsOnlyItsFeature() {
        String good = feature("'time':'" + UTC + "'");
        Map<String, String> bad = Map.of(
                "{'type':'Feature','geometry':" + "{'type':'GeometryCollection','geometries':[".repeat(20_000)
                        + "]}".repeat(20_000) + "}",
                "value-too-deep",
                "{'type':'FeatureCollection','features':[".repeat(20_000) + good + "]}".repeat(20_000),
                "value-too-deep",
                feature("'a':" + "[".repeat(500) + "']'" + "]".repeat(500)),
                "value-too-deep",
                feature("'a':'" + "}]\\'\\\\".repeat(1 << 20) + "'"),
                "value-too-long",
                feature("'a':'" + "x".repeat((1 << 20) + 1) + "'"),
                "value-too-long",
                feature("'" + "n".repeat(5000) + "':1"),
                "value-too-long",
                feature("'a':" + "1".repeat(5000)),
                "value-too-long");
        bad.forEach((feature, reason) -> {
            assertSecondRejected(
                    new GeoJsonReader(),
                    "{'features':[" + good + ",",
                    feature,
                    "," + good + "],'type':'FeatureCollection'}",
                    reason);
            assertSecondRejected(new GeoJsonReader(), "[" + good + ",", feature, "," + good + "]", reason);
        });
        assertSecondRejected(
                new GeoJsonReader(),
                good + "\n",
                feature("'a':" + "[".repeat(500) + "]".repeat(500)),
                "\n" + good,
                "value-too-deep");
    }

    private static String time(CollectingSink sink) {
        PositionRecord first = sink.positions().getFirst();
        return Instant.ofEpochMilli(first.time()).toString();
    }

    @Test
    void timesWithoutAZoneStayUtcUnlessAZoneIsGiven() {
        Map<FormatReader, String> files = Map.of(
                new GpxReader(), "<gpx><trk>" + gpxPoint(LOCAL, "") + "</trk></gpx>",
                new TcxReader(), "<Activity>" + tcxPoint(LOCAL, "") + "</Activity>",
                new KmlReader(), "<kml><Track><when>" + LOCAL + "</when><coord>11.5 48.1</coord></Track></kml>",
                new GeoJsonReader(), feature("'time':'" + LOCAL + "'"));
        files.forEach((reader, file) -> {
            CollectingSink plain = CollectingSink.of(reader, file);
            assertEquals(UTC, time(plain));
            assertTrue(plain.assumptions.getFirst().contains("UTC"));
            byte[] bytes = file.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            CollectingSink asked = CollectingSink.of(reader, bytes, ReadOptions.NONE.withZone(ZoneId.of("Asia/Tokyo")));
            assertEquals("2021-04-03T01:00:00Z", time(asked));
            assertEquals(List.of(), asked.assumptions);
            assertEquals(List.of(), CollectingSink.of(reader, file.replace(LOCAL, UTC)).assumptions);
        });
    }

    @Test
    void aLocalTimePropertyIsConvertedAndLosesToAnInstant() {
        assertEquals(
                "2021-04-03T08:00:00Z",
                time(CollectingSink.of(new GeoJsonReader(), feature("'local_time':'" + LOCAL + "'"))));
        assertEquals(
                UTC,
                time(CollectingSink.of(
                        new GeoJsonReader(), feature("'time':'2021-04-03 12:00:00','epoch':1617444000"))));
    }

    @Test
    void xmlThatIsNotUtf8AndDeclaresNothingIsReported() {
        byte[] file =
                "<gpx><wpt lat='1' lon='2'><name>Café</name></wpt></gpx>".getBytes(Charset.forName("windows-1252"));
        CollectingSink sink = CollectingSink.of(new GpxReader(), file);
        assertEquals("{\"name\":\"Café\"}", sink.only(ObservationKind.PLACE).attributes());
        assertTrue(sink.assumptions.getFirst().contains("--encoding"));
    }
}
