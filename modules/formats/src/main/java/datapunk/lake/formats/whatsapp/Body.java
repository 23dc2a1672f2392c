package datapunk.lake.formats.whatsapp;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The message of an entry, without WhatsApp's markers.
 *
 * @param text the text or caption
 * @param detail the name of an attached file, or the words that stand for an omitted one
 */
record Body(Kind kind, String text, String detail, boolean isEdited) {
    private static final int MAX_MARKER = 400;
    private static final int MAX_WORDS = 80;
    private static final Pattern IPHONE_FILE =
            Pattern.compile("<\\s*([^<>:：]{1,30})[:：]\\s*+([^<>/]+\\.\\w{1,8})\\s*>");
    private static final Pattern ANDROID_FILE = Pattern.compile("([^/]+\\.\\w{1,8}) ?[(（<]([^()<>]{2,40})[)）>]");
    private static final Pattern GENERATED_NAME = Pattern.compile("[A-Z]{3}-\\d{8}-WA\\d+|\\d{8}-[A-Z]{3,}-\\d{4}-");
    private static final Pattern POLL =
            Pattern.compile("[^\\n\\p{Ll}]{2,20}:\\n.*\\n[^\\n\\p{Ll}:]{2,20}: .*\\(.{0,12}\\d.{0,12}\\)(?:\\n|$)");
    private static final Pattern LOCATION =
            Pattern.compile(": https?://(?:maps\\.google\\.com/\\?q=|foursquare\\.com/v/)\\S+$");
    private static final Pattern MENTION = Pattern.compile("@\u2068[^\u2068\u2069]*\u2069");

    /** What an entry is. */
    enum Kind {
        TEXT,
        NOTICE,
        FILE,
        OMITTED,
        POLL,
        LOCATION,
        DELETED,
        CALL,
        MISSED_CALL
    }

    /** The body of an entry without a sender. */
    static Body notice(String text) {
        return new Body(Kind.NOTICE, Marks.remove(text).strip(), "", false);
    }

    /**
     * The body of an entry with a sender.
     *
     * @param files whether the export has a file of this name
     */
    static Body of(String message, Header header, Predicate<String> files) {
        String text = message.stripTrailing();
        int marker = text.endsWith(">") ? text.lastIndexOf('<') : -1;
        boolean isEdited = marker > 0
                && text.length() - marker < MAX_WORDS
                && text.indexOf(':', marker) < 0
                && text.indexOf(' ', marker) != marker + 1
                && Wording.EDITED.matcher(text).region(marker, text.length()).find();
        Body body = parse(isEdited ? trim(text.substring(0, marker)) : text, header, files);
        return isEdited ? new Body(body.kind, body.text, body.detail, true) : body;
    }

    private static Body parse(String text, Header header, Predicate<String> files) {
        boolean isIphone = header.style().isIphone();
        Body attachment = firstLineAttachment(text, files);
        if (attachment == null && isIphone) {
            attachment = lastLineAttachment(text, header, files);
        }
        if (attachment != null) {
            return attachment;
        }
        boolean isGenerated = isIphone && !text.isEmpty() && text.charAt(0) == Marks.LEFT_TO_RIGHT;
        String plain = isGenerated ? Marks.remove(text) : trim(text);
        Kind kind = kind(plain, isGenerated);
        if (kind == Kind.NOTICE
                && header.isMarked()
                && plain.length() < MAX_WORDS / 2
                && plain.chars().filter(c -> c == ' ').count() < 2) {
            // An omitted attachment in a language that is not known here. Its words are kept.
            return new Body(Kind.OMITTED, plain, "", false);
        }
        return new Body(kind, plain, "", false);
    }

    private static Kind kind(String text, boolean isGenerated) {
        int lineEnd = text.indexOf('\n');
        if (lineEnd > 0
                && text.charAt(lineEnd - 1) == ':'
                && POLL.matcher(Marks.remove(text)).lookingAt()) {
            return Kind.POLL;
        }
        if (text.length() < MAX_MARKER
                && text.contains(": http")
                && LOCATION.matcher(text).find()) {
            return Kind.LOCATION;
        }
        if (Wording.isDeleted(text)) {
            return Kind.DELETED;
        }
        if (Wording.isMissedCall(text, isGenerated)) {
            return Kind.MISSED_CALL;
        }
        if (!isGenerated) {
            return Kind.TEXT;
        }
        return Wording.CALL.matcher(text).lookingAt() ? Kind.CALL : text.contains("://") ? Kind.TEXT : Kind.NOTICE;
    }

    /** {@code NAME (file attached)} or {@code <Media omitted>}, which a caption may follow. */
    private static @Nullable Body firstLineAttachment(String text, Predicate<String> files) {
        int lineEnd = text.indexOf('\n');
        int end = lineEnd < 0 ? text.length() : lineEnd;
        int last = end - 1;
        while (last > 0 && (Marks.isMark(text.charAt(last)) || text.charAt(last) == ' ')) {
            last--;
        }
        if (last < 2 || end > MAX_MARKER || ")>）".indexOf(text.charAt(last)) < 0) {
            return null;
        }
        String line = Marks.remove(text.substring(0, end)).strip();
        String caption = trim(text.substring(Math.min(end + 1, text.length())));
        if (line.lastIndexOf('<') == 0 && line.endsWith(">")) {
            String name = iphoneFile(line, files);
            if (!name.isEmpty()) {
                return new Body(Kind.FILE, caption, name, false);
            }
            boolean isOmitted = line.length() < MAX_WORDS
                    && (Wording.MEDIA.matcher(line).find()
                            || Wording.OMITTED.matcher(line).find());
            return isOmitted ? new Body(Kind.OMITTED, caption, line, false) : null;
        }
        Matcher file = ANDROID_FILE.matcher(line);
        return file.matches() && isFile(file.group(1), file.group(2), files)
                ? new Body(Kind.FILE, caption, file.group(1), false)
                : null;
    }

    /** {@code <attached: NAME>} or {@code image omitted}, which a caption may precede. */
    private static @Nullable Body lastLineAttachment(String text, Header header, Predicate<String> files) {
        int bracket = text.lastIndexOf('<');
        if (bracket >= 0 && text.length() - bracket < MAX_MARKER) {
            String name = iphoneFile(Marks.remove(text.substring(bracket)), files);
            if (!name.isEmpty()) {
                return new Body(Kind.FILE, caption(text, bracket), name, false);
            }
        }
        int mark = Math.max(
                text.lastIndexOf(Marks.LEFT_TO_RIGHT), header.isMarked() ? text.lastIndexOf(Marks.RIGHT_TO_LEFT) : -1);
        if (mark < 0) {
            return Wording.isOmitted(text) ? new Body(Kind.OMITTED, "", text, false) : null;
        }
        String words = text.substring(mark + 1);
        return words.length() < MAX_WORDS / 2 && Wording.OMITTED.matcher(words).find()
                ? new Body(Kind.OMITTED, caption(text, mark), words, false)
                : null;
    }

    private static String caption(String text, int end) {
        boolean isMarked = end > 0 && text.charAt(end - 1) == Marks.RIGHT_TO_LEFT;
        return trim(text.substring(0, isMarked ? end - 1 : end).replace(String.valueOf(Marks.LEFT_TO_RIGHT), ""));
    }

    private static String iphoneFile(String marker, Predicate<String> files) {
        Matcher file = IPHONE_FILE.matcher(marker);
        return file.matches() && isFile(file.group(2), file.group(1), files) ? file.group(2) : "";
    }

    private static boolean isFile(String name, String words, Predicate<String> files) {
        return GENERATED_NAME.matcher(name).lookingAt()
                || Wording.ATTACHED.matcher(words).find()
                || files.test(name);
    }

    /** The text without direction marks before it, and without them and white space after it. */
    private static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end
                && (text.charAt(start) == Marks.LEFT_TO_RIGHT || text.charAt(start) == Marks.RIGHT_TO_LEFT)) {
            start++;
        }
        while (end > start
                && (text.charAt(end - 1) == Marks.LEFT_TO_RIGHT || Character.isWhitespace(text.charAt(end - 1)))) {
            end--;
        }
        return text.substring(start, end);
    }

    /**
     * What identifies it in every export of its chat. That excludes names from the address book, which notices and mentions
     * contain, the votes of a poll, and whatever an export without media lacks.
     */
    String identity() {
        return switch (kind) {
            case FILE, OMITTED -> "file";
            case NOTICE -> isEncryptionNotice() ? "encryption" : "notice";
            case CALL, MISSED_CALL -> "call";
            case DELETED -> "deleted";
            case POLL -> "?" + Marks.remove(text.lines().skip(1).findFirst().orElse(""));
            case TEXT, LOCATION ->
                ":"
                        + Marks.remove(
                                text.indexOf('\u2068') < 0
                                        ? text
                                        : MENTION.matcher(text).replaceAll("@"));
        };
    }

    boolean isEncryptionNotice() {
        return kind == Kind.NOTICE && Wording.ENCRYPTION.matcher(text).find();
    }
}
