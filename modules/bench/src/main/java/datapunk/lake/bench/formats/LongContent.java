package datapunk.lake.bench.formats;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Makes a long content out of the small sample of a format, by repeating the part that holds its records: the values of
 * the longest list of a JSON, a point or place of an XML, the rows of a table. Everything else is repeated whole,
 * which mailboxes, calendars, contacts and the files of sports watches allow.
 */
final class LongContent {
    private static final int HEAD = 200;

    private LongContent() {}

    /** The sample as a content of about this many bytes. @param name of its file */
    static byte[] of(String name, byte[] sample, int bytes) {
        if (name.endsWith(".sqlite")) {
            return switch (name) {
                case "imessage.sqlite" -> LongHistory.addMessages(sample, bytes);
                case "apple-notes.sqlite" -> LongHistory.addNotes(sample, bytes);
                default -> LongHistory.of(sample, bytes);
            };
        }
        // Each byte is one character.
        String text = new String(sample, StandardCharsets.ISO_8859_1);
        String start = text.substring(0, Math.min(HEAD, text.length()))
                .replace("\u00ef\u00bb\u00bf", "")
                .strip();
        int[] part = {0, text.length()};
        String between = "";
        if (name.contains(".lines.")) {
            between = "\n";
        } else if (start.startsWith("{") || start.startsWith("[") || name.endsWith(".js")) {
            part = longestList(text);
            between = ",";
        } else if (start.startsWith("<") || name.endsWith(".ofx")) {
            part = record(name, text);
        } else if (name.endsWith(".csv")) {
            part[0] = text.indexOf('\n', findHeader(name, text)) + 1;
            between = text.endsWith("\n") ? "" : "\n";
        }
        return repeated(text, part[0], part[1], between, bytes);
    }

    /** Some tables have a title above their header. */
    private static int findHeader(String name, String text) {
        if (name.equals("bank-csv.csv")) {
            return text.indexOf("Buchungstag");
        }
        return text.startsWith("com.samsung") ? text.indexOf('\n') + 1 : 0;
    }

    private static byte[] repeated(String text, int from, int to, String between, int bytes) {
        byte[] once = (text.substring(from, to) + between).getBytes(StandardCharsets.ISO_8859_1);
        var out = new ByteArrayOutputStream(bytes + text.length());
        out.writeBytes(text.substring(0, from).getBytes(StandardCharsets.ISO_8859_1));
        for (long left = bytes - text.length(); left > 0; left -= once.length) {
            out.writeBytes(once);
        }
        out.writeBytes(text.substring(from).getBytes(StandardCharsets.ISO_8859_1));
        return out.toByteArray();
    }

    /** Begin and end of the values of the longest list at one of the first two levels. */
    private static int[] longestList(String text) {
        int[] longest = {0, 0};
        int[] begin = new int[1000];
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                do {
                    i = text.indexOf('"', i + 1);
                } while (text.charAt(i - 1) == '\\');
            } else if (c == '[' || c == '{') {
                begin[depth++] = i + 1;
            } else if (c == ']' || c == '}') {
                depth--;
                if (c == ']' && depth < 2 && i - begin[depth] > longest[1] - longest[0]) {
                    longest = new int[] {begin[depth], i};
                }
            }
        }
        return longest;
    }

    /** The cells of a history in HTML, or the first of the elements of which an XML has one for each record. */
    private static int[] record(String name, String text) {
        if (name.startsWith("google-voice")) {
            return new int[] {text.indexOf("<div class=\"message"), text.lastIndexOf("</div></body>")};
        }
        if (name.endsWith(".html")) {
            return new int[] {text.indexOf("<div class=\"outer-cell"), text.lastIndexOf("</div></body>")};
        }
        String element = switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "gpx" -> "trkpt";
            case "enex" -> "note";
            case "kml" -> "Placemark";
            case "tcx" -> "Trackpoint";
            case "ofx" -> "STMTTRN";
            default -> name.startsWith("camt") ? "Ntry" : "Record";
        };
        String end = "</" + element + ">";
        // In OFX, the entries are within an element whose name begins with theirs.
        int first = text.indexOf("<" + element + (name.endsWith(".ofx") ? ">" : ""));
        return new int[] {first, text.indexOf(end, first) + end.length()};
    }
}
