package datapunk.lake.formats.booking;

import static datapunk.lake.formats.booking.StoredFields.list;
import static datapunk.lake.formats.booking.StoredFields.readSample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.mail.EmlReader;
import datapunk.lake.formats.outlook.MsgReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailBookingsTest {
    private static final String HEADERS = """
            From: Nordair <booking@mail.nordair.example>
            To: ida@example.org
            Date: Mon, 11 Mar 2024 10:00:00 +0100
            Message-ID: <1@nordair.example>
            """;

    private static List<ItemRecord> readEmail(String rest) {
        List<ItemRecord> items =
                CollectingSink.of(new EmlReader(), HEADERS + rest).items();
        return items.subList(1, items.size());
    }

    private static List<ItemRecord> readHtml(String html) {
        return readEmail("Content-Type: text/html; charset=utf-8\n\n" + html);
    }

    private static List<ItemRecord> readJson(String json) {
        return readHtml("<script type=\"application/ld+json\">" + json + "</script>");
    }

    @Test
    void theSampleGivesAStayAndAnOrderWithoutItsLink() throws IOException {
        CollectingSink sink = CollectingSink.of(
                new EmlReader(),
                readSample("eml.with-booking.eml"),
                ReadOptions.parse(Map.of("zone", "Europe/Lisbon")));
        List<ItemRecord> stays = sink.items(ObservationKind.BOOKING);
        assertEquals(
                List.of(
                        "lodging|H-2041|2024-05-04T15:00|2024-05-04T14:00:00Z|2024-05-07T10:00:00Z|312.50|EUR|Porto|PT|2024-03-11"),
                list(
                        stays,
                        "bookingType",
                        "reference",
                        "localStart",
                        "start",
                        "end",
                        "amount",
                        "currency",
                        "town",
                        "country",
                        "orderedOn"));
        assertFalse(stays.toString().contains("7f3k"));
        assertEquals(
                List.of("Breakfast voucher|Hotel Ribeira|18.00|G-77|2024-03-12T00:30:00Z"),
                list(sink.items(ObservationKind.PURCHASE), "title", "seller", "amount", "reference", "start"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            Flight#'reservationFor':{'flightNumber':412,'airline':{'name':'Nordair','iataCode':'NA'},'departureAirport':{'iataCode':'BRE'},'arrivalAirport':'Porto','departureTime':'2024-05-04T10:10+0200'}#flight|NA 412 BRE – Porto|2024-05-04T10:10|2024-05-04T08:10:00Z
            Train#'reservationFor':{'trainName':'ICE','trainNumber':'73','departureStation':{'name':'Köln Hbf'},'arrivalStation':{'name':'Basel SBB'},'departureTime':'2024-05-04 7:05:00Z'}#train|ICE 73 Köln Hbf – Basel SBB|2024-05-04T07:05|2024-05-04T07:05:00Z
            Bus#'reservationFor':{'departureBusStop':{'name':'Porto'},'arrivalBusStop':{'name':'Braga'},'departureTime':'20240504T091500+01'}#bus|Porto – Braga|2024-05-04T09:15|2024-05-04T08:15:00Z
            Lodging#'reservationFor':{'name':'Bed &amp; Bread'},'checkinDate':'2024-05-04'#lodging|Bed & Bread|2024-05-04|2024-05-04T00:00:00Z
            Lodging#'reservationFor':{'name':'Inn','geo':{'latitude':41.1,'longitude':'-8.6'}},'checkinDate':'2024-05-04','checkinTime':'15:00'#lodging|Inn|2024-05-04T15:00|2024-05-04T14:00:00Z
            FoodEstablishment#'reservationFor':{'name':'Adega'},'startTime':'May 4, 2024 8:30 PM'#restaurant|Adega|2024-05-04T20:30|2024-05-04T20:30:00Z
            RentalCar#'reservationFor':{'rentalCompany':{'name':'Roda'}},'pickupLocation':{'name':'Airport'},'pickupTime':'2024-05-04T12:00:00.000-03:30'#car|Roda, Airport|2024-05-04T12:00|2024-05-04T15:30:00Z
            Event#'reservationFor':{'name':'The "Wall" live https://x.example/t','startDate':'04/05/2024'}#event|The "Wall" live|-|-
            Boat#'reservationFor':{'departureBoatTerminal':'Kiel','arrivalBoatTerminal':'Oslo','departureTime':'04.05.2024 14:00'}#other|Kiel – Oslo|2024-05-04T14:00|2024-05-04T14:00:00Z
            """)
    void eachTypeHasItsTitleAndTime(String type, String fields, String expected) {
        String json = "{'@type':'https://schema.org/" + type + "Reservation','reservationId':7," + fields + "}";
        assertEquals(
                List.of(expected),
                list(readJson(json.replace('\'', '"')), "bookingType", "title", "localStart", "start"));
    }

    @Test
    void aPackageGivesItsLegsOnceForAllPassengers() {
        String leg = """
                {"@type": "FlightReservation", "underName": "%s", "ticketToken": "qrCode:99", "reservationFor": {"@id": "%s"}}""";
        List<ItemRecord> legs = readJson(
                """
                <!-- {"@graph": [
                  {"@type": "ReservationPackage", "reservationNumber": "KQ7M2P", /* both ways */ "price": ,
                   "reservationStatus": {"@id": "schema:ReservationCancelled"}
                   "totalPrice": {"price": "1,204.5", "priceCurrency": "chf"}, "subReservation": [%s, %s, %s,],},
                  {"@id": "out", "flightNumber": "NA412", "departureTime": "2024-05-04T10:10:00+02:00"},
                  {"@id": "back", "flightNumber": "NA413", "departureTime": "2024-05-07T14:00:00+01:00"}]} -->
                """.formatted(leg.formatted("Ida", "out"), leg.formatted("Jon", "out"), leg.formatted("Ida", "back")));
        assertEquals(
                List.of("NA412|KQ7M2P|cancelled|1204.50|CHF|Nordair", "NA413|KQ7M2P|cancelled|1204.50|CHF|Nordair"),
                list(legs, "title", "reference", "status", "amount", "currency", "seller"));
        assertFalse(legs.toString().contains("qrCode"));
    }

    @Test
    void microdataSurvivesTablesParagraphsAndReferences() {
        List<ItemRecord> found = readHtml("""
                <p itemscope itemtype="http://schema.org/EventReservation" itemref="status">
                  <span itemprop="reservationNumber"> E 1 </span>
                  <table itemprop="reservationFor" itemscope itemtype="http://schema.org/MusicEvent">
                    <meta itemprop="startDate" content="2024-05-05T21:00:00+01:00">
                    <tr><td><a itemprop="name" href="https://x.example/t">Fado <b>night</b></a></table>
                  <div itemprop="reservationFor" itemscope><meta itemprop="name" content="Second show"></div>
                </p>
                <link id="status" itemprop="reservationStatus" href="http://schema.org/Cancelled">
                """);
        assertEquals(
                List.of("Fado night|E 1|cancelled|2024-05-05T21:00", "Second show|E 1|cancelled|-"),
                list(found, "title", "reference", "status", "localStart"));
    }

    @Test
    void anOrderHasItsOwnPriceAndNoAddress() {
        List<ItemRecord> found = readJson("""
                [{"@type": "Order", "seller": "Lamp Shop", "orderNumber": 1001, "price": "1.250 €", "orderDate": "2024-03-09T08:00:00Z",
                  "billingAddress": {"streetAddress": "Hafenweg 3"},
                  "acceptedOffer": {"price": 5, "itemOffered": {"name": "Lamp"}}, "orderedItem": {"orderedItem": {"name": "Bulb"}}},
                 {"@type": "ParcelDelivery", "itemShipped": {"name": "Rug"}, "partOfOrder": {"@type": "Order", "orderNumber": "7"}},
                 {"@type": "Restaurant", "potentialAction": {"result": {"@type": "Reservation", "reservationId": "new"}}}]
                """);
        assertEquals(
                List.of(
                        "Lamp, Bulb|Lamp Shop|1250.00|EUR|2024-03-09T08:00:00Z",
                        "Rug|Nordair|-|-|2024-03-11T09:00:00Z"),
                list(found, "title", "seller", "amount", "currency", "start"));
        assertFalse(found.toString().contains("Hafenweg"));
    }

    @Test
    void markupIsFoundWhereverAnEncodingBreaksItsLines() {
        for (int shift = 0; shift < 80; shift++) {
            String html = " ".repeat(shift)
                    + "<script type='application/ld&#43;json'>{'@type':'Order','orderNumber':1}</script>";
            String base64 = Base64.getMimeEncoder().encodeToString(html.getBytes(StandardCharsets.UTF_8));
            String quoted = html.replace("=", "=3D").replaceAll("(?:=3D|.){60}", "$0=\r\n");
            String type = "Content-Type: text/html\nContent-Transfer-Encoding: ";
            assertEquals(1, readEmail(type + "base64\n\n" + base64).size());
            assertEquals(1, readEmail(type + "quoted-printable\n\n" + quoted).size());
        }
    }

    @Test
    void spamGivesNothing() throws IOException {
        String email = new String(readSample("eml.with-booking.eml"), StandardCharsets.UTF_8);
        assertEquals(
                1,
                CollectingSink.of(new EmlReader(), "X-Gmail-Labels: Unread,Spam\n" + email)
                        .records
                        .size());
    }

    @Test
    void outlookHasMarkupAndPassesToo() throws IOException {
        OutlookItem email = OutlookItem.createEmail("<1@nordair.example>", "2024-03-11T09:00:00Z", "Trip", "Plain")
                .bytes(0x1013, readSample("eml.with-booking.eml"))
                .attach("boarding.pkpass", readSample("pkpass.pkpass"));
        assertEquals(
                List.of("lodging", "flight"),
                list(
                        CollectingSink.of(new MsgReader(), MsgWriter.write(email))
                                .items(ObservationKind.BOOKING),
                        "bookingType"));
    }

    @Test
    void endlessNestingAndCyclesEnd() {
        assertEquals(List.of(), readJson("{\"Reservation\":" + "[{\"a\":".repeat(50_000)));
        String cycle = """
                <div itemscope itemtype="http://schema.org/EventReservation" itemref="a"></div>
                <div id="a" itemprop="name reservationFor" itemscope itemref="b"></div>
                <div id="b" itemprop="name" itemscope itemref="a"></div>
                """;
        assertEquals(List.of(), readHtml(cycle));
    }
}
