package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget.NamedFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies parts into a file for the import. A value that it replaces stays there as {@code X-LAKE-SERVER-NAME}. */
final class PartWriter {
    private static final String END = "END:VCALENDAR\r\n";
    private static final Pattern FIRST_LINES = Pattern.compile("(?i)^[^\r\n]*[\r\n]+(VERSION:[^\r\n]*[\r\n]+)?");
    private static final Pattern STAMP = Pattern.compile("(?i)(?<=[\r\n])DTSTAMP[;:][^\r\n]*+[\r\n]++(?![ \t])");

    private final Path path;
    private final String name;
    private final String now = Revision.TIME.format(Instant.now());
    private String openHeader = "";
    private long size;

    /** Starts a file. A name that is not empty is also given to its calendars. */
    PartWriter(Path path, String name) {
        this.path = path;
        this.name = name;
    }

    /** Appends a part with a revision and an edit of its text, and returns its position. */
    long write(Part part, RandomAccessFile source, Revision revision, UnaryOperator<String> edit) throws IOException {
        String header = part.readHeader(source);
        if (!header.equals(openHeader)) {
            byte[] title = ("X-WR-CALNAME:" + name.replace("\\", "\\\\")).getBytes(StandardCharsets.UTF_8);
            append(openHeader.isEmpty() ? "" : END);
            append(name.isEmpty() ? header : insert(header, new String(title, StandardCharsets.ISO_8859_1)));
            openHeader = header;
        }
        String text = edit.apply(part.range().read(source));
        if (!part.isCard()) {
            // DTSTAMP dates the file, which decides between a sync and an export if nothing else does.
            text = insert(STAMP.matcher(text).replaceAll(""), "DTSTAMP:" + now);
        }
        if (revision.sequence() != part.revision().sequence()) {
            text = replace(text, "SEQUENCE", Long.toString(revision.sequence()));
        }
        if (revision.modified() != part.revision().modified()) {
            String time = Revision.TIME.format(Instant.ofEpochSecond(revision.modified()));
            text = replace(text, part.isCard() ? "REV" : "LAST-MODIFIED", time);
        }
        long position = size;
        append(text);
        return position;
    }

    NamedFile finish() {
        append(openHeader.isEmpty() ? "" : END);
        String title = name.isEmpty() ? "Calendar" : name.replaceAll("[/\\\\]|^\\.", "_");
        return new NamedFile(path, title + (openHeader.isEmpty() ? ".vcf" : ".ics"));
    }

    static String replace(String text, String property, String value) {
        String renamed = text.replaceAll("(?i)(?<=[\r\n])" + property + "[;:]", "X-LAKE-SERVER-$0");
        String absent = renamed.equals(text) ? "\r\nX-LAKE-SERVER-" + property + ":none" : "";
        return insert(renamed, property + ":" + value + absent);
    }

    static String insert(String text, String line) {
        return FIRST_LINES.matcher(text).replaceFirst("$0" + Matcher.quoteReplacement(line) + "\r\n");
    }

    private void append(String text) {
        size += text.length();
        if (size > 1_000_000_000) {
            throw SyncFailure.SERVER_FAILED.because("A calendar or address book is larger than 1 GB.");
        }
        try {
            Files.writeString(path, text, StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw SyncFailure.explainStorage(e);
        }
    }
}
