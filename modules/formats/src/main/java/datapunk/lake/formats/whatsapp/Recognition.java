package datapunk.lake.formats.whatsapp;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.model.text.WordPattern;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a chat from a log, whose lines also begin with a time and often have a word and a colon after it. */
final class Recognition {
    private static final int MAX_ENTRIES = 200;
    private static final int CERTAINTY = 80;
    private static final Pattern LOG_WORD =
            WordPattern.compile("\\b(?:INFO|WARN(?:ING)?|ERROR|DEBUG|TRACE|FATAL|NOTICE|CRITICAL|SEVERE|VERBOSE|LOG)\\b"
                    + "|(?i:^(?:info(?:rmation)?|warn(?:ing)?|err(?:or)?|debug|trace|fatal|notice|critical|status|success|failed|fehler|warnung)$)"
                    + "|\\[\\d+]|^\\[|=|\\w[_/\\\\]\\w|[a-z]\\.[a-zA-Z]{2}|^\\d+(?:\\.\\d+){3}| - ");
    private static final Pattern PROGRAM = Pattern.compile(
            "[a-z][\\w.-]*|[A-Z]{2,}|(?:[A-Z][a-z]++){2,}+|(?i:server|client|system|backup|service|database)");

    private final Set<String> names = new HashSet<>();
    private int entries;
    private int signed;
    private int logLines;
    private boolean hasWording;

    private Recognition() {}

    static int certainty(ContentHead head) {
        if (!mayBeChat(head)) {
            return 0;
        }
        try {
            InputStream bytes = Utf16ToUtf8InputStream.ifMarked(head.stream());
            var lines = new Lines(bytes, line -> new String(line, StandardCharsets.ISO_8859_1));
            return new Recognition().isChat(new Entries(lines)) ? CERTAINTY : 0;
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot fail", e);
        }
    }

    /** Whether the first line has a header. Most files fail at their first byte. */
    private static boolean mayBeChat(ContentHead head) {
        if (Utf16ToUtf8InputStream.isUtf16(head.byteAt(0), head.byteAt(1))) {
            return true;
        }
        int first = head.byteAt(0);
        if ((first > ' ' && first < 0xd8 && first != '[' && (first < '0' || first > '9')) || first > 0xef) {
            return false;
        }
        String start = new String(head.latin1(256).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        String line = Marks.remove(start).strip().lines().findFirst().orElse("");
        return new HeaderParser().parse(line) != null;
    }

    private boolean isChat(Entries all) throws IOException {
        Entry first = all.next();
        if (first == null || !all.preamble().isEmpty()) {
            return false;
        }
        for (Entry entry = first; entry != null && entries < MAX_ENTRIES; entry = all.next()) {
            add(entry);
        }
        return hasWording || (2 * signed >= entries && 4 * logLines < signed && hasPeople(first.header()));
    }

    private void add(Entry entry) {
        int end = entry.senderEnd();
        String message = entry.message(end);
        Body body = end < 0 ? Body.notice(message) : Body.of(message, entry.header(), _ -> false);
        boolean isMarked = message.indexOf(Marks.LEFT_TO_RIGHT) == 0;
        String name = end < 0 ? "" : Marks.name(entry.text().substring(0, end));
        boolean isLog = LOG_WORD.matcher(name).find();
        hasWording |= isMarked
                || (!isLog && (body.kind() == Body.Kind.FILE || body.kind() == Body.Kind.OMITTED))
                || (entries == 0
                        && body.isEncryptionNotice()
                        && body.text().length() > Wording.SHORTEST_ENCRYPTION_NOTICE
                        && !isLog);
        entries++;
        if (end > 0) {
            signed++;
            logLines += isLog ? 1 : 0;
            names.add(name);
        }
    }

    /** The more a header looks like that of a log, the more senders with the names of people it takes. */
    private boolean hasPeople(Header header) {
        long people =
                names.stream().filter(name -> !PROGRAM.matcher(name).matches()).count();
        boolean isTypical = switch (header.style()) {
            case ANDROID, OLD_ANDROID -> !header.hasSeconds();
            case IPHONE, TIME_FIRST -> header.hasComma() || header.period() != DayPeriod.NONE;
            case OLD_IPHONE -> false;
        };
        if (isTypical && header.hasComma()) {
            return people > 0 || names.size() > 1;
        }
        boolean isIso = header.date().isYearFirst() && header.date().separator() == '-' && !header.hasComma();
        if (isTypical) {
            return people > (isIso ? 1 : 0);
        }
        return !(isIso && header.hasSeconds()) && people > 1 && 10 * signed >= 6 * entries;
    }
}
