package datapunk.lake.bench.heavy;

import datapunk.lake.bench.ChatExports;
import datapunk.lake.bench.PlayExports;
import datapunk.lake.bench.large.MailArchive;
import datapunk.lake.bench.media.PhotoLibrary;
import datapunk.lake.bench.search.SampleMailbox;
import datapunk.lake.model.Fix;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.phone.SamplingIntervals;
import datapunk.lake.sample.text.TextGenerator;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The exports of a person who records a lot. Every call writes the same records.
 *
 * @param share scales the number of records and the ten years that they cover, so that days stay equally full
 */
public record HeavyLife(double share) {
    /** The day after the last one. */
    static final LocalDate END = LocalDate.of(LifeGenerator.LAST_YEAR + 1, 1, 1);

    /** These intervals give about five million points in ten years. */
    private static final SamplingIntervals INTERVALS = new SamplingIntervals(98, 10.5);

    private static final int DOCUMENT_BYTES = 50_000;
    private static final int LONG_EMAILS = 10_000;
    private static final int MIME_EMAILS = 21;

    /** This is the most frequent sender of the emails. */
    private static final String CONTACT =
            "BEGIN:VCARD\nVERSION:3.0\nFN:Aaron Abel\nEMAIL:person1@example.org\nBDAY:1980-05-17\nEND:VCARD\n";

    LocalDate firstDay() {
        return END.minusDays(days());
    }

    private int days() {
        return Math.max(14, scale(3_653));
    }

    private int scale(int count) {
        return (int) Math.ceil(count * share);
    }

    /** Writes all exports into a folder, and returns their files. */
    List<Path> write(Path folder) throws IOException {
        List<Path> files =
                new ArrayList<>(ChatExports.write(folder.resolve("chats"), scale(500_000), firstDay(), days()));
        Path takeout = folder.resolve("takeout.zip");
        SampleTakeout.writeSince(takeout, firstDay(), INTERVALS);
        Path plays = folder.resolve("Streaming_History_Audio_0.json");
        Path scrobbles = folder.resolve("scrobbles.csv");
        PlayExports.write(plays, scrobbles, scale(300_000), firstDay(), days());
        Path photos = folder.resolve("photos.zip");
        PhotoLibrary.write(photos, scale(50_000), firstDay(), days());
        files.addAll(List.of(takeout, plays, scrobbles, photos, writeDocuments(folder.resolve("documents.zip"))));
        files.addAll(writeEmails(folder));
        files.add(writeSingleMessages(folder.resolve("codes.xml")));
        files.add(writePayments(folder.resolve("statement.csv")));
        files.add(Files.writeString(folder.resolve("contact.vcf"), CONTACT));
        Instant start = firstDay().atStartOfDay(ZoneOffset.UTC).toInstant();
        files.addAll(
                new ActivityExports(folder.resolve("activity"), start, Duration.ofDays(days()), this::scale).write());
        return files;
    }

    private Path writePayments(Path file) throws IOException {
        int payments = scale(15_000);
        var table = new StringBuilder("Account,Booking date,Payee,Amount,Currency\n");
        for (int i = 0; i < payments; i++) {
            LocalDate day = firstDay().plusDays((long) i * days() / payments);
            table.append("Current," + day + ",Shop " + i % 300 + ",-" + i % 90 + ".50,EUR\n");
        }
        return Files.writeString(file, table);
    }

    /** The first emails of the period have over 5 kB each, and fill one page. A few older ones have attachments. */
    private List<Path> writeEmails(Path folder) throws IOException {
        int emails = scale(200_000) - MIME_EMAILS;
        int longEmails = Math.min(LONG_EMAILS, emails / 2);
        Instant start = firstDay().atStartOfDay(ZoneOffset.UTC).toInstant();
        Duration period = Duration.ofDays(days());
        Duration early = period.multipliedBy(longEmails).dividedBy(emails);
        Path mime = folder.resolve("attachments.mbox");
        try (var out = Files.newOutputStream(mime)) {
            MailArchive.write(MIME_EMAILS, out);
        }
        return List.of(
                mime,
                new SampleMailbox(1, longEmails, start, early, 700, 900).write(folder.resolve("long")),
                new SampleMailbox(2, emails - longEmails, start.plus(early), period.minus(early))
                        .write(folder.resolve("short")));
    }

    /** Each of these text messages comes from another number, and is therefore a conversation of its own. */
    private Path writeSingleMessages(Path file) throws IOException {
        int messages = scale(20_000);
        long start = firstDay().toEpochDay() * Fix.DAY;
        try (var out = Files.newBufferedWriter(file)) {
            out.write("<?xml version='1.0' encoding='UTF-8' standalone='yes' ?>\n<smses count=\"" + messages + "\">\n");
            for (int i = 0; i < messages; i++) {
                out.write("<sms protocol=\"0\" address=\"+3161" + (1_000_000 + i) + "\" date=\""
                        + (start + days() * Fix.DAY / messages * i) + "\" type=\"1\" body=\"Your code is " + i
                        + ".\" />\n");
            }
            out.write("</smses>\n");
        }
        return file;
    }

    private Path writeDocuments(Path file) throws IOException {
        int documents = scale(5_000);
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (int i = 0; i < documents; i++) {
                var entry = new ZipEntry("Documents/Report " + i + ".txt");
                entry.setTimeLocal(firstDay().atStartOfDay().plusMinutes(days() * 1_440L * i / documents));
                zip.putNextEntry(entry);
                var words = new TextGenerator(i);
                int written = 0;
                while (written < DOCUMENT_BYTES) {
                    var paragraph = new StringBuilder();
                    words.words(words.length(20, 100), paragraph);
                    byte[] bytes = (paragraph + ".\n\n").getBytes(StandardCharsets.UTF_8);
                    zip.write(bytes);
                    written += bytes.length;
                }
            }
        }
        return file;
    }
}
