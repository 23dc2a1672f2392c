package datapunk.lake.app.output;

import static datapunk.lake.app.output.LedgerTableTest.file;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerSummaryTest {
    private static final String ZONE = "Local times are shown in your time zone. Use --zone to change this.";

    private static JsonObject fileWith(String path, String format, String noun, long records) {
        return file(path, format, records, 0).put("counts", JsonObject.of(noun, records));
    }

    /** A report in which everything that the files contain was gained. */
    private static JsonObject ledger(JsonObject... files) {
        var counts = new JsonObject();
        for (JsonObject file : files) {
            file.getJsonObject("counts", new JsonObject())
                    .forEach(count -> counts.put(
                            count.getKey(),
                            counts.getLong(count.getKey(), 0L) + ((Number) count.getValue()).longValue()));
        }
        return gaining(counts, LedgerTableTest.ledger(files).put("counts", counts));
    }

    private static JsonObject gaining(JsonObject counts, JsonObject ledger) {
        return ledger.put("gained", JsonObject.of("counts", counts));
    }

    private static JsonObject failedFile(String path, String message) {
        return file(path, "unknown", 0, 0).put("status", "failed").put("message", message);
    }

    /** The lines before the status. */
    private static List<String> summarise(JsonObject ledger) {
        List<String> lines = LedgerSummary.format(ledger, 200, 10);
        return lines.subList(0, lines.size() - 1);
    }

    @Test
    void beginsWithWhatThePagesGained() {
        JsonObject ledger = ledger(fileWith("a/* (photo)", "photo", "media_file", 8));
        assertEquals(
                List.of(
                        "Imported 1 point, 6 photos, 1,200 health values.",
                        "Import 0197c0de-0000-7000-8000-000000000001: done in 8.1 s"),
                LedgerSummary.format(gaining(JsonObject.of("vital", 1200, "photo", 6, "point", 1), ledger), 80, 10));
    }

    @Test
    void doesNotCallKnownOrUndoneRecordsImported() {
        JsonObject known = file("a.mbox", "mbox", 0, 2).put("counts", JsonObject.of("mail", 2));
        assertEquals(
                List.of("Nothing new was imported. The lake already had 2 emails."),
                summarise(gaining(JsonObject.of(), ledger(known))));
        assertEquals(
                List.of("Nothing new was imported. Read 2 emails, with other details of what the lake already had."),
                summarise(gaining(JsonObject.of(), ledger(known).put("superseded", 1))));
        assertEquals(
                List.of("Imported 1 appointment. The lake already had 2 records of these files."),
                summarise(gaining(JsonObject.of("event", 1), ledger(known, fileWith("a.ics", "ics", "event", 1)))));
        JsonObject withDeleted =
                known.copy().put("rejects", JsonArray.of(JsonObject.of("reason", "deleted-by-you", "count", 1)));
        assertEquals(
                "Nothing new was imported. Read 2 emails, including what you have deleted.",
                summarise(gaining(JsonObject.of(), ledger(withDeleted))).getFirst());
        assertEquals(List.of("Read 2 emails."), summarise(ledger(known).put("status", "undone")));
        JsonObject withoutGain = ledger(known);
        withoutGain.remove("gained");
        assertEquals(List.of("Read 2 emails."), summarise(withoutGain));
    }

    @Test
    void doesNotCallWhatTheUserLeftOutRejected() {
        JsonObject mail = file("a.mbox", "mbox", 0, 0)
                .put("rejects", JsonArray.of(JsonObject.of("reason", "left-out-by-you", "count", 2)));
        assertEquals(
                List.of("Imported 1 appointment.", "  Left out 2 records in a.mbox, as you asked."),
                summarise(ledger(mail, fileWith("a.ics", "ics", "event", 1))));
    }

    @Test
    void printsEachNoteOnceWithItsFiles() {
        JsonObject[] files = IntStream.range(0, 5)
                .mapToObj(i ->
                        fileWith("chats/" + i + ".txt", "whatsapp", "chat", 1).put("message", ZONE))
                .toArray(JsonObject[]::new);
        files[0].put("path", "a.zip!/* (photo)").put("format", "photo");
        files[4].put("message", "Dates were read as day/month. Use --date-order to change this. " + ZONE);
        assertEquals(
                List.of(
                        "Imported 5 chat messages.",
                        "  Note on the photos in a.zip, 1.txt, 2.txt and 2 more files: " + ZONE,
                        "  Note on 4.txt: Dates were read as day/month. Use --date-order to change this."),
                summarise(ledger(files)));
    }

    @Test
    void aFileThatCouldNotBeReadSaysWhyOnce() {
        String reason = "This is a RAR archive, 100% compressed.";
        assertEquals(
                List.of("Nothing was imported.", "  Could not read a.rar. " + reason),
                summarise(ledger(failedFile("a.rar", reason))
                        .put("status", "failed")
                        .put("message", reason)));
    }

    @Test
    void damagedRejectedMaskedAndSkippedDataStaysVisible() {
        JsonObject archive =
                file("a.zip", "zip", 0, 0).put("partial", true).put("message", "a.zip!/r.json: It is cut off.");
        JsonObject damaged = fileWith("a.zip!/r.json", "google-records", "point", 2)
                .put("partial", true)
                .put("message", "It is cut off.")
                .put("masked", 1)
                .put("rejects", JsonArray.of(JsonObject.of("reason", "time-missing", "count", 3)));
        JsonObject skipped =
                file("a.zip!/new\nline\u001b.html", "unknown", 0, 0).put("message", "This is a web page.");
        assertEquals(
                List.of(
                        "Imported 2 points.",
                        "  Could read only part of r.json. It is cut off.",
                        "  Rejected 3 records (time-missing) in r.json.",
                        "  Masked 1 secret in r.json.",
                        "  Skipped new?line?.html (unsupported format)."),
                summarise(ledger(archive, damaged, skipped)));
    }

    @Test
    void problemsBeyondTheLimitAreCounted() {
        JsonObject ledger = ledger(IntStream.range(0, 25)
                .mapToObj(i -> failedFile(i + ".json", "Byte " + i + " is invalid, " + "and so on ".repeat(9)))
                .toArray(JsonObject[]::new));
        assertEquals(
                "  The full report has 15 more problems.", summarise(ledger).getLast());
        List<String> all = LedgerSummary.format(ledger, 80, Integer.MAX_VALUE);
        assertEquals(
                25, all.stream().filter(line -> line.contains("Could not read")).count());
        assertTrue(all.stream().allMatch(line -> line.length() <= 80), all::toString);
    }
}
