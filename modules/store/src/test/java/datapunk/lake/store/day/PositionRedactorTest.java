package datapunk.lake.store.day;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PositionRedactorTest {
    private static Item item(String feed, ObservationKind kind, Optional<Shape> shape, Texts texts, String attributes) {
        return new Item(
                new UUID(1, 2),
                UUID.randomUUID(),
                Feed.measured(feed),
                kind,
                Span.at(5),
                shape,
                texts,
                attributes,
                Optional.empty(),
                0);
    }

    @Test
    void aCheckInLosesTheNameOfItsPlace() {
        String attributes = """
                {"place":"Lume","source_place":{"address":"Rua Nova 3"},"title":"Ada was at Lume.","url":"u"}""";
        Texts texts = Texts.of("", "Lunch https://maps.app.goo.gl/aBc");
        Item redacted = PositionRedactor.redact(
                        item("facebook", ObservationKind.POST, Optional.empty(), texts, attributes))
                .orElseThrow();
        assertEquals("Lunch", redacted.texts().body());
        assertEquals("{\"positionDeleted\":true,\"url\":\"u\"}", redacted.attributes());
    }

    @Test
    void aBookingLosesItsAddressAlsoIfItsPositionIsAlreadyGone() {
        String attributes = """
                {"positionDeleted":true,"town":"Porto","country":"PT","seller":"Stays","reference":"R1"}""";
        Texts texts = Texts.of("Casa Lume", "Rua Nova 3, 4050 Porto, PT\nStays\nR1");
        Item redacted = PositionRedactor.redact(
                        item("mail.bookings", ObservationKind.BOOKING, Optional.empty(), texts, attributes))
                .orElseThrow();
        assertEquals(Texts.of("Casa Lume", "Stays\nR1"), redacted.texts());
        assertEquals("{\"positionDeleted\":true,\"reference\":\"R1\",\"seller\":\"Stays\"}", redacted.attributes());
        assertEquals(Optional.empty(), PositionRedactor.redact(redacted));
    }

    private static Item search(String attributes) {
        return item("google.activity", ObservationKind.SEARCH, Optional.empty(), Texts.of("ramen", ""), attributes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            location: https://maps.google.com/?q=52.52,13.40                     | {}                  | location:
            Here https://maps.app.goo.gl/aBc, see https://example.org/a$1        | {}                  | Here , see https://example.org/a$1
            maps.google.com/?q=52.52,13.40 or www.google.com/maps/place/Lume.    | {}                  | or .
            (https://example.org/?q=52.52,13.40&view=map)                        | {}                  | ()
            geo:52.5200,13.4050 at 8.30                                          | {}                  | at 8.30
            https://l.facebook.com/l.php?u=bing.com%2Fmaps%3Fq%3D52.52%252C13.40 | {}                  | ''
            Café Lume (Rua Nova 3): https://foursquare.com/v/4b0588              | {"isLocation":true} | ''
            """)
    void aChatMessageLosesThePlacesInItsText(String before, String attributes, String after) {
        Item redacted = PositionRedactor.redact(
                        item("whatsapp", ObservationKind.CHAT, Optional.empty(), Texts.of("Ada", before), attributes))
                .orElseThrow();
        assertEquals(Texts.of("Ada", after), redacted.texts());
        assertEquals(Optional.empty(), PositionRedactor.redact(redacted));
    }

    @Test
    void otherLinksInAChatStay() {
        Texts texts = Texts.of("Ada", " https://example.org/roadmap and https://www.google.com/search?q=1.50+2.50 ");
        assertEquals(
                Optional.empty(),
                PositionRedactor.redact(item("sms", ObservationKind.CHAT, Optional.empty(), texts, "{}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"locationInfos":[{"name":"At this general area"}],"a":1}           | {"a":1,"positionDeleted":true}
            {"step":{"location":{"name":"Nara","lat":34.6},"views":2.50}}       | {"positionDeleted":true,"step":{"views":2.5}}
            {"all":[{"latitudeE7":1,"longitudeE7":2,"n":"x"}]}                  | {"all":[{"n":"x"}],"positionDeleted":true}
            {"titleUrl":"https://www.google.com/maps/@35.3198,139.5467,15z"}    | {"positionDeleted":true}
            {"url":"https://www.openstreetmap.org/#map=17/35.31987/139.54670"}  | {"positionDeleted":true}
            """)
    void positionsLeaveAttributesAtAnyDepthOnce(String before, String after) {
        Item redacted = PositionRedactor.redact(search(before)).orElseThrow();
        assertEquals(after, redacted.attributes());
        assertEquals("ramen", redacted.texts().title());
        assertEquals(Optional.empty(), PositionRedactor.redact(redacted));
    }

    @Test
    void itemsWithoutAPositionOfTheUserStayAsTheyAre() {
        assertEquals(
                Optional.empty(),
                PositionRedactor.redact(
                        search("{\"location\":\"Room 2\",\"url\":\"https://example.org/v1.2345,6.789\"}")));
        assertEquals(
                Optional.empty(),
                PositionRedactor.redact(item(
                        "google.places", ObservationKind.PLACE, Optional.of(Shape.point(1, 2)), Texts.NONE, "{}")));
    }

    @Test
    void theHashDependsOnWhatStaysAndNotOnThePositionOrTheSpelling() {
        UUID payload = PositionRedactor.redact(search("{\"b\":1e3,\"lat\":1,\"a\":\"\\u00e4\"}"))
                .orElseThrow()
                .payload();
        assertEquals(
                payload,
                PositionRedactor.redact(search("{\"a\": \"ä\", \"b\": 1000, \"lat\": 2}"))
                        .orElseThrow()
                        .payload());
        assertNotEquals(
                payload,
                PositionRedactor.redact(search("{\"b\":1001,\"lat\":1,\"a\":\"ä\"}"))
                        .orElseThrow()
                        .payload());
    }

    @Test
    void mapLinksAndZoneNamesOfTrackersGo() {
        var links = new Texts("", "", List.of(), List.of("geo:35.3198,139.5467", "https://example.org"), List.of());
        assertEquals(
                List.of("https://example.org"),
                PositionRedactor.redact(item("x", ObservationKind.NOTE, Optional.empty(), links, "{}"))
                        .orElseThrow()
                        .texts()
                        .links());

        String state = "{\"state\":\"Clinic\",\"entity_id\":\"device_tracker.phone\"}";
        Item tracker = PositionRedactor.redact(item(
                        "homeassistant", ObservationKind.DEVICE_STATE, Optional.empty(), Texts.of("Clinic", ""), state))
                .orElseThrow();
        assertEquals(Texts.NONE, tracker.texts());
        assertEquals("{\"entity_id\":\"device_tracker.phone\",\"positionDeleted\":true}", tracker.attributes());
        assertEquals(
                Optional.empty(),
                PositionRedactor.redact(item(
                        "homeassistant",
                        ObservationKind.DEVICE_STATE,
                        Optional.empty(),
                        Texts.of("on", ""),
                        "{\"entity_id\":\"light.desk\"}")));
    }
}
