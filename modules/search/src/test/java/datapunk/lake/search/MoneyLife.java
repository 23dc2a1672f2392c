package datapunk.lake.search;

import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.Exports.Visit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** The files of somebody from Copenhagen who spent three days in Tokyo, with two accounts and some bookings. */
final class MoneyLife {
    private static final String STATEMENT = """
            Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
            CARD_PAYMENT,Current,2019-03-12 12:00:00,2019-03-13 09:00:00,Corner Market,-0.10,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-03-14 12:00:00,2019-03-15 09:00:00,Corner Market,-0.20,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-03-15 12:00:00,2019-03-16 09:00:00,Shoe Palace,-80.00,0.00,EUR,COMPLETED,
            CARD_REFUND,Current,2019-03-20 12:00:00,2019-03-21 09:00:00,Shoe Palace,30.00,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-04-03 05:00:00,2019-04-04 09:00:00,Kiosk,-1.00,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-04-05 03:00:00,2019-04-06 09:00:00,Ramen Ichi,-12.50,0.00,EUR,COMPLETED,
            TRANSFER,Current,2019-04-05 04:00:00,2019-04-05 09:00:00,Landlord,-700.00,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-04-05 05:00:00,2019-04-06 09:00:00,Konbini,-900,0,JPY,COMPLETED,
            CARD_PAYMENT,Current,2019-04-05 06:00:00,2019-04-06 09:00:00,Konbini,-1500,0,JPY,COMPLETED,
            CARD_PAYMENT,Current,2019-04-12 12:00:00,2019-04-13 09:00:00,Corner Market,-20.00,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-04-15 12:00:00,2019-04-16 09:00:00,GREAT BAKERY 12,-3.00,0.00,EUR,COMPLETED,
            CARD_PAYMENT,Current,2019-05-15 12:00:00,2019-05-16 09:00:00,GREAT BAKERY 12,-4.00,0.00,EUR,COMPLETED,
            """;

    private static final String FLIGHT = """
            {"@type":"FlightReservation","reservationNumber":"%s","totalPrice":"%s","priceCurrency":"EUR",
             "reservationFor":{"@type":"Flight","flightNumber":"%s","airline":{"name":"Nordluft","iataCode":"NL"},
             "departureAirport":{"iataCode":"CPH"},"departureTime":"%s",
             "arrivalAirport":{"iataCode":"XXX","address":{"addressLocality":"%s"}}}}""";

    private static final String HOTEL = """
            {"@type":"LodgingReservation","reservationNumber":"%s","reservationStatus":"https://schema.org/Reservation%s",
             "checkinTime":"%s",%s"reservationFor":{"@type":"LodgingBusiness","name":"%s",
             "address":{"addressLocality":"%s","addressCountry":"%s"}}}""";

    private MoneyLife() {}

    static Path[] write(Path folder) throws IOException {
        var exports = new Exports(folder);
        return new Path[] {
            exports.write("account-statement.csv", STATEMENT),
            exports.locations(List.of(
                    new Visit("2019-03-01T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                    new Visit("2019-04-04T00:00", "2019-04-07T02:00", 139.7671, 35.6812),
                    new Visit("2019-04-07T18:00", "2019-04-11T20:00", 12.5683, 55.6761),
                    new Visit("2019-04-11T21:00", "2019-04-12T20:00", 12.5900, 55.6900),
                    new Visit("2019-04-12T21:00", "2019-04-20T00:00", 12.5683, 55.6761))),
            exports.mbox(
                    new Mail(
                            "2018-12-20T10:00",
                            "Hotel Sakura <a@example.org>",
                            "Booking confirmed",
                            "Booking H11111 at Hotel Sakura, Tokyo.\nArrival: 4 April 2019\nParking: EUR 14.00 a day\nTotal: EUR 300.10"),
                    new Mail(
                            "2019-04-08T10:00",
                            "Hotel Sakura <a@example.org>",
                            "Your invoice",
                            "Invoice R-20001 for H11111.\nTotal: EUR 300.10"),
                    new Mail(
                            "2019-01-05T10:00",
                            "Hotel Nord <b@example.org>",
                            "Buchung bestätigt",
                            "Buchung H22222 im Hotel Nord, Oslo.\nAnreise: 1. Juni 2019\nGesamtbetrag: 500,00 €"),
                    new Mail(
                            "2019-01-06T10:00",
                            "Hotel Nord <b@example.org>",
                            "Ihre Buchung",
                            "Ihre Buchung H22222 wurde storniert."),
                    new Mail(
                            "2019-01-07T10:00",
                            "Hotel Lago <c@example.org>",
                            "Booking confirmed",
                            "Booking H33333 at Hotel Lago, Como.\nArrival: 1 July 2019\nTotal: EUR 400.00"),
                    new Mail(
                            "2019-01-09T10:00",
                            "Deals <d@example.org>",
                            "A hotel in Rome",
                            "Book now! Your booking, total: EUR 99.00"),
                    new Mail(
                            "2019-02-01T10:00",
                            "Camshop <e@example.org>",
                            "Your order",
                            "Order 778899: one webcam.\nTotal: EUR 49.90"),
                    new Mail(
                            "2019-02-01T10:01",
                            "Payfast <f@example.org>",
                            "Receipt",
                            "Reference 9XK22781. You paid 49,90 EUR")),
            exports.write(
                    "markup.mbox",
                    String.join(
                            "",
                            writeMarkup(
                                    "2019-01-08",
                                    HOTEL.formatted(
                                            "H33333", "Cancelled", "2019-07-01", "", "Hotel Lago", "Como", "IT")),
                            writeMarkup(
                                    "2019-01-10",
                                    HOTEL.formatted(
                                            "H44444", "Confirmed", "2019-08-01", "", "Casa Azul", "Porto", "PT")),
                            writeMarkup(
                                    "2019-01-11",
                                    HOTEL.formatted(
                                            "H55555",
                                            "Confirmed",
                                            "2019-09-01",
                                            "\"totalPrice\":\"120.20\",\"priceCurrency\":\"EUR\",",
                                            "Hotel Mar",
                                            "Faro",
                                            "PT")),
                            writeMarkup(
                                    "2019-01-12",
                                    "["
                                            + FLIGHT.formatted(
                                                    "KXW7LM", "810.00", "1", "2019-04-03T11:00:00+02:00", "Tokyo")
                                            + ","
                                            + FLIGHT.formatted(
                                                    "KXW7LM", "810.00", "2", "2019-04-07T13:00:00+09:00", "Copenhagen")
                                            + "]"),
                            writeMarkup(
                                    "2019-01-13",
                                    FLIGHT.formatted("ZZT9QP", "95.00", "3", "2150-05-01T09:00:00+02:00", "Lisbon"))))
        };
    }

    /** Its text has the wrong total if it is about the booking H55555. */
    private static String writeMarkup(String day, String json) {
        return """
                From a@example.org Wed Jan  1 01:00:00 2020
                From: Portal <portal@example.org>
                Date: %s
                Message-ID: <%s@example.org>
                Subject: Your reservation
                Content-Type: text/html; charset=utf-8

                <html><head><script type="application/ld+json">%s</script></head><body>%s</body></html>

                """.formatted(
                DateTimeFormatter.RFC_1123_DATE_TIME.format(LocalDate.parse(day).atStartOfDay(ZoneOffset.UTC)),
                day,
                json,
                json.contains("H55555") ? "Hotel booking. Total: EUR 999.00" : "Thank you.");
    }
}
