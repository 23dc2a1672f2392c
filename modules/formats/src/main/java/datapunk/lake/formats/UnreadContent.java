package datapunk.lake.formats;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells what a content is that no reader can read, and what was expected instead. */
public final class UnreadContent {
    private static final String EXPECTED =
            " Expected a Google Takeout (zip or tgz), an export from another service, tracks such as"
                    + " GPX, KML, FIT or TCX, photos, documents, emails, contacts or calendars.";

    /** A single file that is no ordinary document is usually handed in by mistake. */
    private static final String KEEP = " To store it as a document, import it inside a folder or zip.";

    /** Names with which the zip of an office document or a program may begin; their order is not fixed. */
    private static final Pattern OFFICE_PART =
            Pattern.compile("\\[Content_Types]\\.xml$|mimetype$|META-INF/|_rels/|docProps/"
                    + "|customXml/|docMetadata/|word/document\\.xml$|xl/([A-Za-z]+\\.(xml|bin)$|(_rels|worksheets|theme|drawings|charts"
                    + "|tables|media|comments|persons|printerSettings|externalLinks|pivotTables|pivotCache)/)");

    private record MagicNumber(int offset, String bytes, String type, String description) {
        boolean matches(ContentHead head) {
            for (int i = 0; i < bytes.length(); i++) {
                if (head.byteAt(offset + i) != bytes.charAt(i)) {
                    return false;
                }
            }
            return true;
        }
    }

    private record TextPattern(Pattern pattern, String description) {
        TextPattern(String regex, String description) {
            this(Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL), description);
        }
    }

    /** The type of files that hold nothing but what the macOS Finder has noted about others. */
    public static final String FINDER_NOTE = "application/x-finder-note";

    private static final List<MagicNumber> MAGIC_NUMBERS = List.of(
            new MagicNumber(0, "%PDF", "application/pdf", "This is a PDF document."),
            new MagicNumber(
                    0,
                    "7z\u00bc\u00af",
                    "application/x-7z-compressed",
                    "This is a 7z archive. Extract it and import the files."),
            new MagicNumber(
                    0, "Rar!", "application/vnd.rar", "This is a RAR archive. Extract it and import the files."),
            new MagicNumber(0, "BZh", "application/x-bzip2", "This is a bzip2 file. Extract it and import the files."),
            new MagicNumber(
                    0, "\u00fd7zXZ", "application/x-xz", "This is an xz file. Extract it and import the files."),
            new MagicNumber(
                    0,
                    "\u0028\u00b5\u002f\u00fd",
                    "application/zstd",
                    "This is a zstd file. Extract it and import the files."),
            new MagicNumber(0, "SQLite format 3\0", "application/vnd.sqlite3", "This is an SQLite database."),
            new MagicNumber(0, "bplist00", "application/x-bplist", "This is an Apple binary property list."),
            new MagicNumber(
                    0,
                    "\u00d0\u00cf\u0011\u00e0",
                    "application/x-ole-storage",
                    "This is a Microsoft file in an unsupported format." + KEEP),
            new MagicNumber(0, "!BDN", "application/vnd.ms-outlook", "This is a data file of Outlook."),
            new MagicNumber(
                    4, "Bud1", FINDER_NOTE, "This is a .DS_Store file from the macOS Finder. It contains no data."),
            new MagicNumber(
                    0,
                    "\0\u0005\u0016\u0007",
                    FINDER_NOTE,
                    "This is an AppleDouble file from __MACOSX. It contains no data."));

    private static final List<TextPattern> TEXT_PATTERNS = List.of(
            new TextPattern(
                    "^<(!doctype html|html).*(archive content|archive_browser|your archive|archiv)",
                    "This is the index page of a Google archive, not its data. Import the archive itself."),
            new TextPattern("^<(!doctype html|html)", "This is a web page (HTML)." + KEEP),
            new TextPattern(
                    "^<.{0,4000}Health Export CDA",
                    "This file duplicates Apple Health's export.xml, so only export.xml is read."),
            new TextPattern("^<\\?xml|^<\\w+", "This is an XML file in an unsupported format." + KEEP),
            new TextPattern("^[\\[{]\\s*[\\]}]\\s*$", "This is an empty JSON file."),
            new TextPattern(
                    "^.{0,3000}encrypted.{0,80}backup|^.{0,3000}backup.{0,80}encrypted",
                    "Your Timeline backups are encrypted and can only be exported on your phone: Settings >"
                            + " Location > Location services > Timeline > Export."),
            new TextPattern(
                    "^[\\[{].*\"placeUrl\".*\"selectedChoice\"",
                    "This file contains your answers to Google Maps questions."),
            new TextPattern("^[\\[{]", "This is a JSON file in an unsupported format." + KEEP),
            new TextPattern(
                    "^\"\\w+\"\\s*:",
                    "This is a JSON fragment that starts in the middle of a record. Import the complete file."),
            new TextPattern(
                    "^(?>[^\n]{0,2000}[,;\t][^\n ])[^\n]{0,2000}\r?\n",
                    "This is a CSV table in an unsupported format." + KEEP));

    private UnreadContent() {}

    /** Whether the first entry of a zip shows that it is an office document or a program. */
    static boolean startsWithOfficePart(ContentHead head) {
        int at = 0;
        while (head.byteAt(at) == 'P' && head.byteAt(at + 29) >= 0) {
            int length = twoBytes(head, at + 26);
            String name = readEntryName(head, at);
            if (OFFICE_PART.matcher(name).lookingAt()) {
                return true;
            }
            if (!name.equals("xl/")) {
                return false;
            }
            // A folder of this name may be anything; the entry after it decides.
            at += 30 + length + twoBytes(head, at + 28);
            while (head.byteAt(at) >= 0 && (head.byteAt(at) != 'P' || head.byteAt(at + 2) != 3)) {
                at++;
            }
        }
        return false;
    }

    /** The start of the name in the zip header at this offset. */
    static String readEntryName(ContentHead head, int at) {
        var name = new StringBuilder();
        for (int i = 0; i < Math.min(64, twoBytes(head, at + 26)); i++) {
            name.append((char) head.byteAt(at + 30 + i));
        }
        return name.toString();
    }

    /** Whether a text is Takeout's notice that it cannot include the Timeline. */
    public static boolean isTimelineNotice(ContentHead head) {
        return head.text().contains("Timeline") && identify(head).startsWith("Your Timeline");
    }

    private static int twoBytes(ContentHead head, int at) {
        return Math.max(0, head.byteAt(at) | head.byteAt(at + 1) << 8);
    }

    /** The MIME type that the first bytes tell; empty for text and for what is not known. */
    public static Optional<String> type(ContentHead head) {
        return MAGIC_NUMBERS.stream()
                .filter(magicNumber -> magicNumber.matches(head))
                .findFirst()
                .map(MagicNumber::type);
    }

    /** One or more sentences about the content. */
    static String describe(ContentHead head) {
        return identify(head) + EXPECTED;
    }

    /** The same with a sentence of a reader that says what the content lacks. */
    static String describe(ContentHead head, String missing) {
        String what = identify(head);
        if (ZippedDocument.matches(head)) {
            return missing + KEEP;
        }
        return what.endsWith(KEEP) ? what.replace(KEEP, " " + missing + KEEP) + EXPECTED : describe(head);
    }

    private static String identify(ContentHead head) {
        if (head.size() == 0) {
            return "This file is empty (0 bytes). The download or extraction may have failed.";
        }
        for (MagicNumber magicNumber : MAGIC_NUMBERS) {
            if (magicNumber.matches(head)) {
                return magicNumber.description;
            }
        }
        if (ZippedDocument.matches(head) && head.byteAt(0) == 'P') {
            return "This is an office document or a program, not a regular zip archive." + KEEP;
        }
        String text = head.text();
        for (TextPattern textPattern : TEXT_PATTERNS) {
            if (textPattern.pattern.matcher(text).find()) {
                return textPattern.description;
            }
        }
        if (text.isBlank()) {
            return "This file contains only whitespace.";
        }
        boolean binary = text.chars().limit(2000).anyMatch(c -> c == 0 || c == 0xfffd);
        return binary
                ? "This is a binary file in an unknown format."
                : "This is a text file in an unsupported format." + KEEP;
    }
}
