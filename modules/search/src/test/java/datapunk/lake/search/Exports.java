package datapunk.lake.search;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Writes small synthetic exports into a folder. */
record Exports(Path folder) {

    record Mail(String time, String from, String subject, String body) {
        Mail(String time, String subject, String body) {
            this(time, "Ann Example <ann@example.org>", subject, body);
        }
    }

    record Visit(String from, String to, double lon, double lat) {}

    Path mbox(Mail... mails) throws IOException {
        var text = new StringBuilder();
        for (Mail mail : mails) {
            String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                    Instant.parse(mail.time() + ":00Z").atOffset(ZoneOffset.UTC));
            text.append(
                    """
                    From sender@example.org Wed Jan  1 01:00:00 2020
                    From: %s
                    To: me@example.org
                    Date: %s
                    Message-ID: <%s@example.org>
                    Subject: %s
                    Content-Type: text/plain; charset=utf-8
                    Content-Transfer-Encoding: 8bit

                    %s

                    """.formatted(mail.from(), date, Math.abs((long) mail.hashCode()), mail.subject(), mail.body()));
        }
        return write("mail.mbox", text.toString());
    }

    /** Google searches by time. */
    Path searches(Map<String, String> searches) throws IOException {
        var all = new JsonArray();
        searches.forEach((time, text) -> all.add(JsonObject.of(
                "header", "Search",
                "title", "Searched for " + text,
                "titleUrl", "https://www.google.com/search?q=" + text.replace(' ', '+'),
                "time", time + ":00Z",
                "products", JsonArray.of("Search"))));
        return write("MyActivity.json", all.encodePrettily());
    }

    /** A point every ten minutes during each visit. */
    Path locations(List<Visit> visits) throws IOException {
        var points = new JsonArray();
        for (Visit visit : visits) {
            Instant end = Instant.parse(visit.to() + ":00Z");
            for (Instant at = Instant.parse(visit.from() + ":00Z");
                    !at.isAfter(end);
                    at = at.plus(Duration.ofMinutes(10))) {
                points.add(JsonObject.of(
                        "latitudeE7", Math.round(visit.lat() * 1e7),
                        "longitudeE7", Math.round(visit.lon() * 1e7),
                        "accuracy", 10,
                        "timestamp", at.toString()));
            }
        }
        return write("Records.json", JsonObject.of("locations", points).encode());
    }

    /** One event; {@code start} is the rest of its DTSTART line. */
    Path calendar(String uid, String start, String summary) throws IOException {
        return write("calendar.ics", """
                BEGIN:VCALENDAR
                VERSION:2.0
                BEGIN:VEVENT
                UID:%s
                DTSTART%s
                SUMMARY:%s
                END:VEVENT
                END:VCALENDAR
                """.formatted(uid, start, summary));
    }

    Path contact(String name, String note) throws IOException {
        return write("contact.vcf", "BEGIN:VCARD\nVERSION:3.0\nFN:" + name + "\nNOTE:" + note + "\nEND:VCARD\n");
    }

    Path write(String name, String text) throws IOException {
        Path file = folder.resolve(UUID.randomUUID().toString()).resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
