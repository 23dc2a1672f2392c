package datapunk.lake.bench.search;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;

/** Writes entries as a mailbox and a Chrome history, for the lake to import. */
final class ExportWriter implements AutoCloseable {
    private final Writer mailbox;
    private final Writer history;
    private String separator = "";

    private ExportWriter(List<Path> files) throws IOException {
        mailbox = Files.newBufferedWriter(files.get(0));
        history = Files.newBufferedWriter(files.get(1));
        history.write("{\"Browser History\":[");
    }

    /** Writes both files into a new folder and returns them. */
    static List<Path> write(Path folder, Iterable<Entry> entries) throws IOException {
        Files.createDirectories(folder);
        List<Path> files = List.of(folder.resolve("mail.mbox"), folder.resolve("History.json"));
        try (ExportWriter writer = new ExportWriter(files)) {
            for (Entry entry : entries) {
                if (entry.isEmail()) {
                    writer.email(entry);
                } else {
                    writer.visit(entry);
                }
            }
        }
        return files;
    }

    private void email(Entry entry) throws IOException {
        String subject = Base64.getEncoder().encodeToString(entry.title().getBytes(StandardCharsets.UTF_8));
        mailbox.write("From " + entry.origin() + " Wed Jan  1 00:00:00 2020\n"
                + "From: " + entry.origin() + "\n"
                + "Date: "
                + DateTimeFormatter.RFC_1123_DATE_TIME.format(entry.time().atOffset(ZoneOffset.UTC)) + "\n"
                + "Message-ID: <" + entry.time().getEpochSecond() + "@bench.invalid>\n"
                + (subject.isEmpty() ? "" : "Subject: =?utf-8?B?" + subject + "?=\n")
                + "Content-Type: text/plain; charset=utf-8\n\n"
                + entry.body() + "\n\n");
    }

    private void visit(Entry entry) throws IOException {
        history.write(separator
                + new JsonObject()
                        .put("page_transition", "LINK")
                        .put("title", entry.title())
                        .put("url", entry.origin())
                        .put("time_usec", entry.time().toEpochMilli() * 1000)
                        .encode());
        separator = ",\n";
    }

    @Override
    public void close() throws IOException {
        try (mailbox;
                history) {
            history.write("]}");
        }
    }
}
