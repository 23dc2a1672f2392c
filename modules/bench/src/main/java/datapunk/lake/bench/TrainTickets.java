package datapunk.lake.bench;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Synthetic tickets for one route at one price, some minutes apart, and the payments for them. */
record TrainTickets(int minutesApart) {
    private static final Instant FIRST = Instant.parse("2015-01-05T08:00:00Z");
    private static final DateTimeFormatter EMAIL_TIME = DateTimeFormatter.RFC_1123_DATE_TIME.withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter GERMAN_DAY =
            DateTimeFormatter.ofPattern("dd.MM.uuuu", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static String composeEmail(String reference, Instant time) throws IOException {
        return """
            From tickets@rail.example Mon Jan  5 08:00:00 2015
            From: Northrail <tickets@rail.example>
            Subject: Ticket %1$s
            Message-ID: <%1$s@rail.example>
            Date: %2$s
            Content-Type: multipart/mixed; boundary=part

            --part
            Content-Type: text/html

            <p>Your ticket</p><script type="application/ld+json">
            {"@context": "http://schema.org", "@type": "TrainReservation", "reservationNumber": "%1$s",
             "totalPrice": "19.90", "priceCurrency": "EUR", "reservationFor": {"@type": "TrainTrip",
             "provider": {"@type": "Organization", "name": "Northrail"}, "departureTime": "%3$s",
             "departureStation": {"name": "Bremen"}, "arrivalStation": {"name": "Hamburg"}}}
            </script>
            --part
            Content-Type: application/vnd.apple.pkpass; name=ticket.pkpass
            Content-Transfer-Encoding: base64

            %4$s
            --part--

            """.formatted(
                        reference,
                        EMAIL_TIME.format(time),
                        time,
                        Base64.getMimeEncoder().encodeToString(zip(composePass(reference, time))));
    }

    private static String composePass(String reference, Instant time) {
        return """
            {"formatVersion": 1, "passTypeIdentifier": "pass.example.rail", "serialNumber": "%1$s",
             "organizationName": "Northrail", "description": "Ticket", "relevantDate": "%2$s",
             "boardingPass": {"transitType": "PKTransitTypeTrain"}, "semantics": {"confirmationNumber": "%1$s",
             "departureStationName": "Bremen", "destinationStationName": "Hamburg"}}
            """.formatted(reference, time);
    }

    /** Writes a mailbox with an email for each ticket of a range, which has markup and a Wallet pass. */
    Path writeEmails(Path file, int from, int to) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = from; i < to; i++) {
                out.write(composeEmail(nameReference(i), findTime(i)));
            }
        }
        return file;
    }

    /** Writes a bank statement with a card payment for each ticket. */
    Path writePayments(Path file, int count) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("Konto;DE89370400440532013000\n");
            out.write("Buchungstag;Wertstellung;Empfänger;Buchungstext;Verwendungszweck;Betrag (EUR)\n");
            for (int i = 0; i < count; i++) {
                String day = GERMAN_DAY.format(findTime(i));
                out.write(String.join(";", day, day, "NORTHRAIL", "Kartenzahlung", nameReference(i), "-19,90\n"));
            }
        }
        return file;
    }

    private Instant findTime(int ticket) {
        return FIRST.plusSeconds(60L * minutesApart * ticket);
    }

    private static String nameReference(int ticket) {
        return "NR" + (1_000_000 + ticket);
    }

    private static byte[] zip(String pass) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("pass.json"));
            zip.write(pass.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }
}
