package datapunk.lake.acceptance.editing;

import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.Takeout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/** Random exports whose items depend on each other: shared attachments, bookings, copies and records from two sources. */
record EntangledFiles(Path folder, Random random) {
    private static final int ITEMS = 10;
    private static final int FILES = 6;

    List<Path> write() throws IOException {
        return List.of(writeMailbox(), writeChat(), writeNotebook(), writeDocuments(), writeVisits(), writeActivity());
    }

    private Path writeMailbox() {
        var mailbox = new StringBuilder();
        for (int i = 1; i <= ITEMS; i++) {
            List<String> markup = new ArrayList<>();
            for (int leg = random.nextInt(3); leg > 0; leg--) {
                markup.add("""
                        {"@type":"FlightReservation","reservationNumber":"R%1$d","reservationFor":{"flightNumber":"%1$d%2$d",
                        "departureAirport":{"iataCode":"BRE"},"arrivalAirport":{"iataCode":"OPO"},
                        "departureTime":"2024-0%2$d-%1$02dT10:10+02:00"}}""".formatted(i, leg));
            }
            if (random.nextBoolean()) {
                markup.add("{\"@type\":\"Order\",\"merchant\":\"Shop\",\"orderNumber\":\"B-%d\",\"price\":\"5 €\"}"
                        .formatted(i));
            }
            mailbox.append("""
                    From ida@example.org Mon Mar 11 09:00:00 2024
                    From: shop@example.org
                    Subject: Email %1$d
                    Date: %1$d Jan 2024 10:00:00 +0100
                    Content-Type: text/html; charset=utf-8

                    <script type="application/ld+json">%2$s</script><p>Thank you.</p>

                    """.formatted(i, markup));
        }
        return Takeout.file(folder.resolve("mail.mbox"), mailbox.toString());
    }

    private Path writeChat() throws IOException {
        List<String> entries = new ArrayList<>();
        var chat = new StringBuilder();
        for (int i = 1; i <= ITEMS; i++) {
            int file = random.nextInt(FILES);
            String name = file % 2 == 0 ? "IMG-20210503-WA000" + file + ".jpg" : "list" + file + ".txt";
            chat.append("%d/05/2021, 11:10 - Eva: %s (file attached)\n".formatted(12 + i, name));
            if (!entries.contains(name)) {
                entries.addAll(List.of(name, file % 2 == 0 ? "09:1" + file : "List " + file));
            }
        }
        entries.addAll(List.of("WhatsApp Chat with Eva.txt", chat.toString()));
        return new ChatArchives(folder).zip("WhatsApp Chat with Eva.zip", entries.toArray(String[]::new));
    }

    private Path writeNotebook() {
        var notes = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<en-export>");
        for (int i = 1; i <= ITEMS; i++) {
            notes.append("<note><title>Note %1$d</title><content>Text</content><created>202406%1$02dT100000Z</created>"
                    .formatted(i));
            for (int file : random.ints(random.nextInt(3), 0, FILES).distinct().toArray()) {
                notes.append("<resource><data>%s</data><resource-attributes><file-name>plan%d.txt</file-name>"
                                .formatted(
                                        Base64.getEncoder()
                                                .encodeToString(("Plan " + file).getBytes(StandardCharsets.UTF_8)),
                                        file))
                        .append("</resource-attributes></resource>");
            }
            notes.append("</note>");
        }
        return Takeout.file(folder.resolve("Plans.enex"), notes + "</en-export>");
    }

    private Path writeDocuments() {
        List<String> entries = new ArrayList<>();
        for (int i = 1; i <= FILES; i++) {
            entries.addAll(List.of("letter" + i + ".txt", "Letter " + random.nextInt(FILES / 2)));
        }
        return Takeout.zip(folder.resolve("letters.zip"), entries.toArray(String[]::new));
    }

    private Path writeVisits() {
        List<String> visits = new ArrayList<>();
        for (int i = 1; i <= FILES; i++) {
            visits.add("{\"title\":\"Page\",\"url\":\"https://example.org/%d\",\"time_usec\":%d}"
                    .formatted(i, (1709287200L + i * 3600L) * 1_000_000));
        }
        return Takeout.file(folder.resolve("History.json"), "{\"Browser History\":" + visits + "}");
    }

    private Path writeActivity() {
        List<String> visits = random.ints(FILES, 1, FILES)
                .distinct()
                .mapToObj(i -> """
                        {"header":"Chrome","title":"Visited Page","titleUrl":"https://example.org/%d",
                         "time":"2024-03-01T%d:00:01Z","products":["Chrome"]}""".formatted(i, 10 + i))
                .toList();
        return Takeout.file(folder.resolve("MyActivity.json"), visits.toString());
    }
}
