package datapunk.lake.acceptance.bookings;

import datapunk.lake.acceptance.support.ApiAccount;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes emails about one trip, and reads what a lake shows of them. */
final class BookingEmails {
    /** The files of the readers' tests. */
    static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");

    /** Confirms two flights, and an order. */
    static final String CONFIRMATION = compose(
            1,
            "Confirmation",
            "[" + describeFlight("412", "BRE", "OPO", "04T10:10")
                    + "," + describeFlight("413", "OPO", "BRE", "07T14:00")
                    + ",{'@type':'Order','merchant':'Nordair','orderNumber':'B-9','price':'35 €','acceptedOffer':{'itemOffered':'Extra bag'}}]");

    /** Moves the second flight. */
    static final String CHANGE = compose(2, "Change", describeFlight("NA 0413", "OPO", "BRE", "08T06:30"));

    /** Cancels all three, and has only their numbers. */
    static final String CANCELLATION = compose(3, "Cancellation", """
            [{'@type':'FlightReservation','reservationNumber':'KQ7M2P','reservationStatus':'ReservationCancelled'},
             {'@type':'Order','orderNumber':'B-9','orderStatus':'OrderCancelled'}]""");

    private BookingEmails() {}

    static String describeFlight(String number, String from, String to, String time) {
        return ("{'@type':'FlightReservation','reservationNumber':'KQ7M2P','price':240,'priceCurrency':'EUR',"
                        + "'reservationFor':{'flightNumber':'%s','departureAirport':{'iataCode':'%s'},"
                        + "'arrivalAirport':{'iataCode':'%s'},'departureTime':'2024-05-%s+02:00'}}")
                .formatted(number, from, to, time);
    }

    /** Composes an email of a day in March 2024. Single quotes in its markup become double ones. */
    static String compose(int day, String subject, String markup) {
        return """
                From: Nordair <booking@nordair.example>
                To: ida@example.org
                Subject: %s
                Date: %d Mar 2024 10:00:00 +0100
                Message-ID: <%s@nordair.example>
                Content-Type: text/html; charset=utf-8

                <script type="application/ld+json">%s</script><p>Thank you.</p>
                """.formatted(subject, day, subject, markup.replace('\'', '"'));
    }

    /** Writes emails into a new mailbox in a folder. */
    static Path writeMailbox(Path folder, String... emails) throws IOException {
        return Files.writeString(
                Files.createTempFile(folder, "mail", ".mbox"),
                Stream.of(emails)
                        .map(email -> "From ida@example.org Mon Mar 11 09:00:00 2024\n" + email + "\n")
                        .collect(Collectors.joining()));
    }

    /** Lists the properties of the shown records of a kind. */
    static List<JsonObject> listRecords(ApiAccount user, String kind) {
        return user.get("/api/shapes?kind=" + kind).getJsonArray("features").stream()
                .map(feature -> ((JsonObject) feature).getJsonObject("properties"))
                .toList();
    }

    /** Describes the shown bookings and purchases in one line. */
    static String describe(ApiAccount user) {
        return Stream.of("booking", "purchase")
                .flatMap(kind -> listRecords(user, kind).stream())
                .map(one -> Stream.of("title", "localStart", "status")
                        .filter(one::containsKey)
                        .map(one::getString)
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }
}
