package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** April 2024: at home in Leipzig, with a trip to Tokyo and Kyoto from the 10th to the 16th. */
public final class JapanTrip {
    private static final String CARD = """
            Booking date,Account,Type,Counterparty,Amount,Currency,Original amount,Original currency
            2024-04-03,4111111111111111,Card,CORNER MARKET 0042,-20.00,EUR,,
            2024-04-04,4111111111111111,Card,NIPPON AIR,-900.00,EUR,,
            2024-04-05,4111111111111111,Card,RADHAUS,-49.90,EUR,,
            2024-04-11,4111111111111111,Card,CORNER MARKET 0042,-30.00,EUR,,
            2024-04-12,4111111111111111,Card,RAMEN ICHI,-7.50,EUR,1200,JPY
            2024-04-12,4111111111111111,Direct debit,Hausverwaltung,-850.00,EUR,,
            2024-04-13,4111111111111111,Card,AMZN Mktp DE,-25.00,EUR,,
            2024-04-15,4111111111111111,Card,HOTEL KAMO,-300.00,EUR,48000,JPY
            2024-04-20,4111111111111111,Card,TEA HOUSE,-40.00,EUR,6400,JPY
            2024-04-22,4111111111111111,Card,TEA HOUSE,10.00,EUR,,
            """;

    /** The times are local ones. */
    private static final String REVOLUT = """
            Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
            EXCHANGE,Current,2024-04-08 10:00:00,2024-04-08 10:00:00,Exchanged to EUR,-500,0,JPY,COMPLETED,9500
            CARD_PAYMENT,Current,2024-04-17 19:30:00,2024-04-18 09:00:00,Late Shop,-5.00,0,EUR,COMPLETED,20
            CARD_PAYMENT,Current,2024-04-14 07:30:00,2024-04-15 09:00:00,Lawson,-650,0,JPY,COMPLETED,8850
            """;

    private static final String MAIL = """
            From a@example.org Wed Apr  3 08:00:00 2024
            From: Nippon Air <noreply@nipponair.example>
            Date: Wed, 03 Apr 2024 08:00:00 +0200
            Message-ID: <flight@example.org>
            Subject: Your flight
            Content-Type: text/html

            <script type="application/ld+json">{"@type": "FlightReservation", "reservationNumber": "QX7T2M",
            "totalPrice": "900.00", "priceCurrency": "EUR", "reservationFor": {"@type": "Flight", "flightNumber": "12",
            "airline": {"name": "Nippon Air", "iataCode": "NA"}, "departureAirport": {"iataCode": "LEJ"},
            "arrivalAirport": {"iataCode": "HND"}, "departureTime": "2024-04-10T06:15:00+02:00"}}</script>Total: EUR 900.00

            From a@example.org Thu Apr  4 08:00:00 2024
            From: Radhaus <post@radhaus.example>
            Date: Thu, 04 Apr 2024 08:00:00 +0200
            Message-ID: <repair@example.org>
            Subject: Your repair
            Content-Type: text/plain; charset=utf-8

            It costs 49,90 €.

            From a@example.org Thu Jan  1 08:00:00 2026
            From: Oper <kasse@oper.example>
            Date: Thu, 01 Jan 2026 08:00:00 +0100
            Message-ID: <opera@example.org>
            Subject: Your tickets
            Content-Type: text/html

            <script type="application/ld+json">{"@type": "EventReservation", "reservationNumber": "OP5521",
            "reservationFor": {"@type": "Event", "name": "Fidelio", "startDate": "2026-02-07T19:30:00+01:00"}}</script>

            """;

    private JapanTrip() {}

    /** Imports it, and names its places. */
    public static void load(LakeUnderTest lake, Path folder) throws IOException {
        var points = new JsonArray();
        addStay(points, "01T00:00", "03T15:00", 12.3731, 51.3397);
        addStay(points, "03T15:20", "03T16:20", 12.3931, 51.3297);
        addStay(points, "03T16:40", "09T15:00", 12.3731, 51.3397);
        addStay(points, "09T15:20", "09T16:20", 12.3931, 51.3297);
        addStay(points, "09T16:40", "10T04:00", 12.3731, 51.3397);
        addStay(points, "10T17:00", "13T23:00", 139.7671, 35.6812);
        addStay(points, "14T03:00", "17T00:00", 135.7681, 35.0116);
        addStay(points, "17T15:00", "24T00:00", 12.3731, 51.3397);
        Files.writeString(
                folder.resolve("Records.json"),
                JsonObject.of("locations", points).encode());
        Files.writeString(folder.resolve("card.csv"), CARD);
        Files.writeString(folder.resolve("revolut.csv"), REVOLUT);
        Files.writeString(folder.resolve("mail.mbox"), MAIL);
        lake.load(folder);
        json(201, new ApiAccount(lake, lake.key()).send("POST", "/api/corrections", """
                {'corrections': [{'kind': 'name-place', 'lon': 12.3931, 'lat': 51.3297, 'name': 'Corner Market'},
                {'kind': 'name-place', 'lon': 135.7681, 'lat': 35.0116, 'name': 'Hotel Kamo'},
                {'kind': 'name-place', 'lon': 139.7671, 'lat': 35.6812, 'name': 'Station Inn'},
                {'kind': 'set-home', 'lon': 12.3731, 'lat': 51.3397, 'first_day': '2024-04-01'}]}
                """));
        lake.settle();
    }

    private static void addStay(JsonArray points, String from, String to, double lon, double lat) {
        Instant end = Instant.parse("2024-04-" + to + ":00Z");
        for (Instant at = Instant.parse("2024-04-" + from + ":00Z");
                !at.isAfter(end);
                at = at.plus(Duration.ofMinutes(20))) {
            points.add(JsonObject.of(
                    "latitudeE7",
                    Math.round(lat * 1e7),
                    "longitudeE7",
                    Math.round(lon * 1e7),
                    "accuracy",
                    10,
                    "timestamp",
                    at.toString()));
        }
    }
}
