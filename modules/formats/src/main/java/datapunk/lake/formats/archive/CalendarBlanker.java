package datapunk.lake.formats.archive;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Applies {@link FileEdit.BlankEntries}. Every other line keeps its offset, by which a later sync finds it. */
final class CalendarBlanker {
    private static final Pattern BOUNDARY = Pattern.compile("(?i)begin:v(event|todo|journal)|end:vcalendar");
    private static final Pattern END = Pattern.compile("(?i)end:v(event|todo|journal)");
    private static final Pattern LOCATION = Pattern.compile(
            "(?is)(GEO|LOCATION|X-[A-Z-]{0,50}(LOCATION|LATITUDE|LONGITUDE|TRAVEL-)[A-Z-]{0,50})[;:]|URL[;:].{0,300}(geo:|map)");

    private CalendarBlanker() {}

    /** Writes the calendar. */
    static void write(FileEdit.BlankEntries edit, BufferedInputStream in, OutputStream out) throws IOException {
        long position = 0;
        long entry = -1;
        int found = 0;
        boolean isInLocation = false;
        for (byte[] line = readLine(in); line.length > 0; line = readLine(in)) {
            String text = new String(line, StandardCharsets.ISO_8859_1).strip();
            if (BOUNDARY.matcher(text).matches()) {
                entry = position;
                found += edit.deleted().contains(entry) || edit.redacted().contains(entry) ? 1 : 0;
            }
            isInLocation |= text.equalsIgnoreCase("BEGIN:VLOCATION");
            if (edit.deleted().contains(entry)
                    || (edit.redacted().contains(entry)
                            && (isInLocation || LOCATION.matcher(text).lookingAt()))) {
                Arrays.fill(line, (byte) '\n');
            }
            isInLocation &= !text.equalsIgnoreCase("END:VLOCATION");
            entry = END.matcher(text).matches() ? -1 : entry;
            out.write(line);
            position += line.length;
        }
        if (found < edit.deleted().size() + edit.redacted().size()) {
            throw new IOException("One of its appointments was not found again.");
        }
    }

    /** A line with those that continue it. */
    private static byte[] readLine(BufferedInputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n') {
                in.mark(1);
                int following = in.read();
                in.reset();
                if (following != ' ' && following != '\t') {
                    break;
                }
            }
        }
        return line.toByteArray();
    }
}
