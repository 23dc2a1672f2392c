package datapunk.lake.web.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;

class ExportFormatTest {
    private static final JsonObject MOVE = new JsonObject("""
            {"start": "2019-10-12T09:00:00Z", "end": "2019-10-12T09:02:00.500Z", "mode": "train",
             "path": [[0.0001, 51.5], [0.1, 51.6], [0.2, 51.7]], "seconds": [0, 43, 120],
             "duration_s": 120, "from": {"name": "Home"}}""");
    private static final List<String> TIMES =
            List.of("2019-10-12T09:00:00Z", "2019-10-12T09:00:43Z", "2019-10-12T09:02:00.500Z");

    private static String file(ExportFormat format, JsonObject... elements) {
        format.survey(List.of(elements));
        return format.header("list")
                + List.of(elements).stream().map(format::element).collect(Collectors.joining())
                + format.footer();
    }

    private static JsonObject place(String name) {
        return JsonObject.of("name", name, "lon", -1.5, "lat", 2.5);
    }

    private static List<String> texts(String xml, String tag) throws Exception {
        NodeList found = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagName(tag);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }

    @Test
    void anyNameGivesWellFormedXmlAndLosesOnlyForbiddenCharacters() throws Exception {
        var random = new Random(7);
        String allowed = "<>&\"']\t\r\n aä東\177\205";
        String forbidden = "\0\007\033" + (char) 0xfffe + (char) 0xffff + (char) 0xd800;
        for (int i = 0; i < 300; i++) {
            var name = new StringBuilder("🚲");
            var expected = new StringBuilder("🚲");
            for (int pick :
                    random.ints(12, 0, allowed.length() + forbidden.length()).toArray()) {
                name.append((allowed + forbidden).charAt(pick));
                expected.append(pick < allowed.length() ? allowed.charAt(pick) : (char) 0xfffd);
            }
            for (ExportFormat format : List.of(new Gpx(), new Kml())) {
                assertEquals(
                        expected.toString(),
                        texts(file(format, place(name.toString())), "name").getLast());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "@SUM(1)", "+49 30", "-2+3", "\t=1", " =1", "＝1"})
    void textThatASpreadsheetWouldEvaluateIsNeutralisedAndNumbersAreNot(String name) {
        assertEquals("name,lon,lat\r\n'" + name + ",-1.5,2.5\r\n", file(new Csv(), place(name)));
    }

    @Test
    void csvQuotesTextAndHasTheColumnsOfAllRows() {
        assertEquals("""
                start,end,mode,seconds,duration_s,from.name,why\r
                2019-10-12T09:00:00Z,2019-10-12T09:02:00.500Z,train,0; 43; 120,120,Home,\r
                ,,,,,,"a, ""b\"\"\"\r
                """, file(new Csv(), MOVE, JsonObject.of("why", "a, \"b\"")));
    }

    @Test
    void aRouteHasItsModeAndATimeForEveryPoint() throws Exception {
        String gpx = file(new Gpx(), MOVE);
        assertEquals(TIMES, texts(gpx, "time"));
        assertEquals(List.of("train"), texts(gpx, "type"));
        assertTrue(gpx.contains("lon=\"0.00010\""), gpx);
        assertEquals(List.of("train", String.join(" ", TIMES)), texts(file(new Kml(), MOVE), "value"));
        JsonArray features = new JsonObject(file(new GeoJson(), MOVE, MOVE)).getJsonArray("features");
        assertEquals(
                new JsonArray(TIMES),
                features.getJsonObject(1).getJsonObject("properties").getJsonArray("coordTimes"));
    }
}
