package datapunk.lake.formats.csvtrack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Column names, numbers, encodings and layouts as people and spreadsheets write them. */
final class TableVariantsTest {
    private static final String TIME = "2021-04-03T10:00:00Z";

    /** Reads a table as the lake does, so it must be recognised first. */
    private static CollectingSink read(byte[] table) {
        RecordingVisitor visitor = RecordingVisitor.of(table);
        assertEquals("csv", visitor.items.getFirst().format());
        return visitor.sinks.values().iterator().next();
    }

    private static CollectingSink read(String table) {
        return read(table.getBytes(UTF_8));
    }

    private static void assertMunich(CollectingSink sink) {
        PositionRecord fix = sink.positions().getFirst();
        assertEquals(
                List.of(TIME, 48_137_100_000L, 11_575_100_000L),
                List.of(Instant.ofEpochMilli(fix.time()).toString(), fix.latE9(), fix.lonE9()));
        assertEquals(List.of(), sink.rejects);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Date and time,Latitude,Longitude",
                "Datum/Uhrzeit,Breitengrad [°],Längengrad [°]",
                "Time,Latitude (deg),Longitude (deg)",
                "Time (UTC),lat_deg,lon_deg",
                "moment,GPS Latitude (WGS84),GPS Longitude (WGS84)",
                "seen,decimalLatitude,decimalLongitude",
                "pickup_datetime,pickup_latitude,pickup_longitude",
                "Время,Широта,Долгота",
                "Czas,Szerokość geograficzna,Długość geograficzna",
                "日時,緯度,経度",
                "시간,위도,경도",
                "time,Y,X"
            })
    void columnsAreKnownInManyLanguagesAndWithUnits(String names) {
        assertMunich(read(names + "\n" + TIME + ",48.1371,11.5751\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fecha,Hora", "Data,Ora", "Дата,Время", "Tag der Fahrt,Start um", "Date,o'clock"})
    void dateAndTimeOfDayMayHaveTheirOwnColumns(String names) {
        assertMunich(read(names + ",lat,lon\n03/04/2021,10:00:00,48.1371,11.5751\n25/04/2021,11:00:00,48.1,11.5\n"));
    }

    @Test
    void ofSeveralUnknownTimeColumnsTheChoiceIsReported() {
        CollectingSink sink = read("seen,synced,lat,lon\n" + TIME + ",2022-01-01T00:00:00Z,48.1371,11.5751\n");
        assertMunich(sink);
        assertTrue(sink.assumptions.getFirst().contains("\"seen\""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4.81371E+01;1.15751E+01",
                "4,81371E+01;1,15751e1",
                "481371e-4;+11.5751",
                "４８．１３７１;11.5751\n  ",
                "48.1371;11.5751;\u001b[0m"
            })
    void coordinatesMayHaveExponentsAndOddCharacters(String position) {
        assertMunich(read("time;lat;lon\n" + TIME + ";" + position + "\n"));
    }

    @Test
    void exponentsAndTypographicMinusSignsKeepTheirMeaning() {
        assertEquals(
                -33_500_000_000L,
                read("time;lat;lon\n" + TIME + ";33.5-;1.5\n")
                        .positions()
                        .getFirst()
                        .latE9());
        assertMunich(read("time;wkt\n" + TIME + ";POINT (1.15751E+01 4.81371e1)\n"));
        assertEquals(
                -33_500_000_000L,
                read("time;lat;lon\n" + TIME + ";−33.5;1.5\n")
                        .positions()
                        .getFirst()
                        .latE9());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        39.7391 | 5,280     | 7      | 5280
        39.7391 | 1,519.5   | 7      | 1519.5
        39.7391 | 1.519     | 7      | 1.519
        39,7391 | 1.519     | 7      | 1519
        39,7391 | 1.519,5   | 7      | 1519.5
        39,7391 | 1,519     | 7      | 1.519
        39,7391 | 1 519,5   | 7      | 1519.5
        39.7391 | 1'519.5   | 7      | 1519.5
        39.7391 | 1,519     | 519,25 | 1.519
        39.7391 | 1,519.5 m | 7      | 1519.5
        39.7391 | 0,519     | 7      | 0.519
        39.7391 | 1.5195E+3 | 7      | 1519.5
        """)
    void thousandsSeparatorsFollowTheColumnOrTheCoordinates(String lat, String first, String second, double metres) {
        String row = TIME + ";" + lat + ";104;";
        CollectingSink sink = read("time;lat;lon;altitude\n" + row + first + "\n" + row + second + "\n");
        assertEquals(metres, sink.positions().getFirst().measurements().altitude(), 1e-9);
        assertEquals(List.of(), sink.assumptions);
    }

    @Test
    void aValueThatIsNoNumberIsReported() {
        CollectingSink sink =
                read("time,lat,lon,Altitude (ft)\n" + TIME + ",1.5,2,\"5,280\"\n" + TIME + ",1.5,3,ca. 5\n");
        assertEquals(1609.344, sink.positions().getFirst().measurements().altitude(), 1e-9);
        assertTrue(sink.assumptions.getFirst().contains("\"ca. 5\""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Meine Tour\nExport vom 3. April\n\n",
                "Tour, Tag 1, mit Ada\n",
                "sep=;\r\n",
                "Tour;;\n;;\n",
                "Screen 5\" wide\n"
            })
    void titleRowsAreSkipped(String title) {
        String table = "time;latitude;longitude\n" + (TIME + ";48,1371;11,5751\n;;\n").repeat(2);
        for (String titles : List.of(title, title.startsWith("sep") ? title : title + "x\n".repeat(15))) {
            assertMunich(read(titles + table));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252,Café Müller",
        "windows-1252,Été à Besançon",
        "windows-1252,5 € ¿qué?",
        "windows-1250,Łódź Wrocław",
        "windows-1251,Дача у озера",
        "windows-1251,Київ Львів вокзал",
        "KOI8-R,Дача у озера",
        "windows-1253,Σπίτι στη λίμνη",
        "windows-1255,בית ליד האגם",
        "windows-31j,湖のそばの家",
        "GB18030,北京天安门广场",
        "Big5,台北車站",
        "x-windows-949,서울역 광장"
    })
    void theEncodingIsGuessedHoweverLateItShows(String encoding, String name) {
        for (int before : new int[] {0, 5000}) {
            String table = "name;lat;lon\n" + "A stop on the way;48.1;11.5\n".repeat(before) + name + ";55.1;37.5\n";
            CollectingSink sink = read(table.getBytes(Charset.forName(encoding)));
            assertEquals(name, sink.items().getLast().texts().title());
            assertEquals(
                    List.of("Some text is not UTF-8; assumed the encoding " + encoding
                            + ". Use --encoding to change it."),
                    sink.assumptions);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1251", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void namesOfColumnsMayBeInAnotherEncoding(String encoding) {
        assertMunich(read(("GPS track\nВремя;Широта;Долгота\n" + TIME + ";48,1371;11,5751\n")
                .getBytes(Charset.forName(encoding))));
    }

    @Test
    void theUsersEncodingReplacesTheGuessButNotAByteOrderMark() {
        String table = "name;lat;lon\nمنزل;30.1;31.2\n";
        ReadOptions arabic = ReadOptions.parse(Map.of("encoding", "cp1256"));
        CollectingSink sink =
                CollectingSink.of(new CsvTrackReader(), table.getBytes(Charset.forName("cp1256")), arabic);
        assertEquals("منزل", sink.only(ObservationKind.PLACE).texts().title());
        assertEquals(List.of(), sink.assumptions);
        sink = CollectingSink.of(new CsvTrackReader(), ("\ufeff" + table).getBytes(UTF_8), arabic);
        assertEquals("منزل", sink.only(ObservationKind.PLACE).texts().title());
        assertEquals(List.of("--encoding had no effect: the file is marked as UTF-8."), sink.assumptions);
    }

    @ParameterizedTest
    @ValueSource(strings = {"xxxxxxxx", "\"a, b, c, d, e, f\n", "\"say \"\"hi\"\" "})
    void aRowThatIsTooLongIsOneRejectedRecord(String part) {
        boolean quoted = part.startsWith("\"");
        String value = quoted ? '"' + part.substring(1).repeat(400_000) + '"' : part.repeat(400_000);
        String row = TIME + ",48.1371,11.5751,";
        String before = "time,lat,lon,note\n" + row + "a\n" + row + value + "\n";
        CollectingSink sink = read(before + row + "b\n");
        assertEquals(List.of("value-too-long "), sink.reasons());
        assertEquals(2, sink.positions().size());
        assertEquals(before.length(), sink.positions().getLast().position());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        time,lat,x1           | 48.1,11.5       | Found no longitude column
        time,north,east       | 48.1,11.5       | Found no latitude and longitude columns
        time,lat (rad),lon (rad) | 0.84,0.2     | Found no latitude and longitude columns
        time,x,y              | 691607,5334760  | X and Y do not look like a timed track
        time,lat,lon          | here,there      | no valid coordinates
        """)
    void aRefusalSaysWhatIsMissing(String names, String values, String expected) {
        RecordingVisitor visitor = RecordingVisitor.of((names + "\n" + TIME + "," + values + "\n").getBytes(UTF_8));
        String why = assertInstanceOf(Outcome.Failed.class, visitor.outcome("in.bin"))
                .why();
        assertTrue(why.contains(expected), why);
    }

    @Test
    void anAccelerometerIsNoTrack() {
        var table = new StringBuilder("time,x,y,z\n");
        for (int i = 0; i < 20; i++) {
            table.append(1_617_444_000_000L + 20L * i)
                    .append(',')
                    .append(Math.sin(i))
                    .append(",0.25,9.81\n");
        }
        assertEquals(
                0,
                new CsvTrackReader().certainty(new ContentHead(table.toString().getBytes(UTF_8))));
    }
}
