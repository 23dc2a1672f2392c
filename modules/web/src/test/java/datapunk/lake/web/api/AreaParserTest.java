package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Area;
import datapunk.lake.web.request.Params;
import io.vertx.core.MultiMap;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AreaParserTest {

    private static Optional<Area> of(String name, String text) {
        return AreaParser.of(new Params(MultiMap.caseInsensitiveMultiMap().add(name, text)));
    }

    @Test
    void aBoxIsWestSouthEastNorth() {
        assertEquals(Optional.of(new Area.Box(13, 52.25, 13.75, 52.5)), of("bbox", "13,52.25, 13.75,52.5"));
    }

    @Test
    void aWestBeyondTheEastCrossesTheAntimeridian() {
        assertEquals(Optional.of(new Area.Box(170, -20, -170, 10)), of("bbox", "170,-20,-170,10"));
    }

    @Test
    void longitudesMayGoOnBeyondTheAntimeridian() {
        assertEquals(Optional.of(new Area.Box(179, -18, 181, -15)), of("bbox", "179,-18,181,-15"));
        assertEquals(
                "POLYGON ((179 -18, 181 -18, 181 -15, 179 -18))",
                ((Area.Polygon) of("polygon", "179,-18,181,-18,181,-15").orElseThrow())
                        .shape()
                        .toString());
        assertTrue(of("polygon", "-181,-18,-179,-18,-179,-15").isPresent());
    }

    @Test
    void aPolygonIsClosedByItself() {
        Optional<Area> open = of("polygon", "0,0,10,0,10,10");
        assertEquals(open, of("polygon", "0,0,10,0,10,10,0,0"));
        assertEquals(
                "POLYGON ((0 0, 10 0, 10 10, 0 0))",
                ((Area.Polygon) open.orElseThrow()).shape().toString());
    }

    @Test
    void equalPolygonsAreEqualQuestions() {
        assertEquals(of("polygon", "0,0,10,0,10,10"), of("polygon", "0.0,0.0,10.0,0,1e1,10"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bbox|1,2,3|4 numbers|west,south,east,north",
                "bbox|1,2,3,4,5||west,south,east,north",
                "bbox|a,2,3,4||decimal numbers",
                "bbox|1,,3,4||decimal numbers",
                "bbox|NaN,2,3,4||finite",
                "bbox|1,2,Infinity,4||finite",
                "bbox|-361,2,3,4||-180 to 180",
                "bbox|-190,2,180,4||more than 360 degrees",
                "bbox|1,-91,3,4||-90 to 90",
                "bbox|1,5,3,4||south greater than north",
                "polygon|0,0,1,1||three vertices",
                "polygon|0,0,1,1,2||at least three",
                "polygon|0,0,1,1,0,0||three distinct vertices",
                "polygon|0,0,2,2,2,0,0,2||cross",
                "polygon|0,0,361,0,10,10||-180 to 180",
                "polygon|-190,0,180,0,10,10||more than 360 degrees",
                "polygon|52.5,113.4,52.6,113.4,52.6,113.5||Longitude comes first"
            })
    void aMalformedAreaSaysWhatToSend(String name, String text, String ignored, String sentence) {
        var fault = assertThrows(FaultException.class, () -> of(name, text)).fault();
        assertEquals("parameter-malformed", fault.code());
        assertTrue(fault.detail().contains(sentence), fault.detail());
    }

    @Test
    void tooManyCornersAreRefused() {
        String corners = IntStream.range(0, 1001).mapToObj(i -> "0,0").collect(Collectors.joining(","));
        assertThrows(FaultException.class, () -> of("polygon", corners));
    }

    @Test
    void aBoxAndAPolygonTogetherAreRefused() {
        var both = MultiMap.caseInsensitiveMultiMap().add("bbox", "1,2,3,4").add("polygon", "0,0,1,0,1,1");
        assertThrows(FaultException.class, () -> AreaParser.of(new Params(both)));
    }
}
