package datapunk.lake.formats.mail;

import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.activity.TimeZones;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Reads the dates of mails, whose parts stand in any order: {@code Mon, 26 May 2025 22:18:04 +0200 (CEST)},
 * {@code Mon May 26 20:18:05 +0000 2025}, {@code 26-May-99 22:18 EST}.
 */
final class MailDate {
    private static final List<String> MONTHS = List.of(
            "january",
            "february",
            "march",
            "april",
            "may",
            "june",
            "july",
            "august",
            "september",
            "october",
            "november",
            "december");
    private static final List<String> WEEKDAYS =
            List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");
    /** Hours from UTC of the abbreviations that are clear. */
    private static final Map<String, Integer> ZONES = Map.ofEntries(
            Map.entry("ut", 0),
            Map.entry("utc", 0),
            Map.entry("gmt", 0),
            Map.entry("z", 0),
            Map.entry("wet", 0),
            Map.entry("cet", 1),
            Map.entry("met", 1),
            Map.entry("cest", 2),
            Map.entry("mest", 2),
            Map.entry("eet", 2),
            Map.entry("eest", 3),
            Map.entry("msk", 3),
            Map.entry("jst", 9),
            Map.entry("est", -5),
            Map.entry("edt", -4),
            Map.entry("cst", -6),
            Map.entry("cdt", -5),
            Map.entry("mst", -7),
            Map.entry("mdt", -6),
            Map.entry("pst", -8),
            Map.entry("pdt", -7));

    private static final String BLANKS = " ,\t\r\n";
    /** Where the sender begins in a line that begins with {@code From }. */
    private static final int SENDER = 5;

    private static final int MOST_WORDS = 9;
    private static final int MAX_OFFSET = 18 * 60;

    private int year = -1;
    private int month;
    private int day;
    private int hour = -1;
    private int minute;
    private int second;
    private int offset;
    private boolean hasZone;
    private String abbreviation = "";
    private OptionalLong iso = OptionalLong.empty();

    private MailDate() {}

    /** The instant of a date in milliseconds, cut to the second, or empty when it is none. */
    static OptionalLong parse(String text) {
        return of(text).instant();
    }

    /** Reads the date of a header. */
    static MailDate of(String text) {
        var date = new MailDate();
        int comment = text.indexOf('(');
        String stated = comment < 0 ? text : text.substring(0, comment);
        for (int from = 0; from < stated.length() && from < 200; ) {
            int to = endOfWord(stated, from);
            if (to > from && !date.add(stated.substring(from, to))) {
                date.named(stated.substring(from, to));
            }
            from = to + 1;
        }
        int commentEnd = text.indexOf(')', comment + 1);
        if (comment >= 0 && commentEnd > 0 && !date.hasZone) {
            date.named(text.substring(comment + 1, commentEnd));
        }
        var iso = new TimestampParser();
        if (date.instant().isEmpty() && iso.parse(stated)) {
            date.iso = OptionalLong.of(iso.millis() - Math.floorMod(iso.millis(), 1000L));
            date.hasZone = iso.hasZone();
            date.abbreviation = "";
        }
        return date;
    }

    /** Takes a word that may name a zone. An offset in digits always wins. */
    private void named(String word) {
        Integer hours = ZONES.get(word.toLowerCase(Locale.ROOT));
        if (!hasZone && hours != null) {
            offset = hours * 60;
            hasZone = true;
        } else if (!hasZone && !TimeZones.offsets(word).isEmpty()) {
            abbreviation = word;
        }
    }

    /** Whether its offset is known. If not, {@link #instant} is the time on the sender's clock as if it were UTC. */
    boolean hasZone() {
        return hasZone;
    }

    /** The offset that it states, or else UTC. */
    ZoneOffset getOffset() {
        return ZoneOffset.ofTotalSeconds(Math.clamp(offset, -MAX_OFFSET, MAX_OFFSET) * 60);
    }

    /** The name of a zone that RFC 5322 does not define, or empty. */
    String abbreviation() {
        return abbreviation;
    }

    /** Whether a line that begins with {@code From } begins a message of a mailbox. */
    static boolean isSeparator(String line) {
        return ofSeparator(line).isPresent();
    }

    /** The time in the line that begins a message of a mailbox: somebody, and then nothing but a date. */
    static OptionalLong ofSeparator(String line) {
        var date = new MailDate();
        int to = line.length();
        int words = 0;
        while (to > SENDER && words < MOST_WORDS) {
            int from = to;
            while (from > SENDER && BLANKS.indexOf(line.charAt(from - 1)) < 0) {
                from--;
            }
            if (from < to && !date.add(line.substring(from, to))) {
                return date.instant();
            }
            words += from < to ? 1 : 0;
            to = from - 1;
        }
        return OptionalLong.empty();
    }

    private static int endOfWord(String text, int from) {
        int to = from;
        while (to < text.length() && BLANKS.indexOf(text.charAt(to)) < 0) {
            to++;
        }
        return to;
    }

    /** Takes one word. @return false when it cannot belong to a date */
    private boolean add(String word) {
        char first = word.charAt(0);
        if (first == '+' || first == '-' && word.length() > 1) {
            return zone(word);
        }
        if (first >= '0' && first <= '9') {
            return word.indexOf(':') > 0 ? time(word) : word.indexOf('-') > 0 ? parts(word) : number(word);
        }
        String name = word.toLowerCase(Locale.ROOT);
        int named = find(name, MONTHS);
        if (named >= 0 && month == 0) {
            month = named + 1;
            return true;
        }
        if (ZONES.containsKey(name)) {
            named(word);
            return true;
        }
        if ((name.startsWith("gmt") || name.startsWith("utc")) && name.length() > 3) {
            return zone(word.substring(3));
        }
        return find(name, WEEKDAYS) >= 0 || name.equals("dst") || name.equals("am") || name.equals("pm") && afternoon();
    }

    /** The number of the name that is written out or cut to at least three letters, or -1. */
    private static int find(String word, List<String> names) {
        String letters = word.endsWith(".") ? word.substring(0, word.length() - 1) : word;
        for (int i = 0; i < names.size() && letters.length() >= 3; i++) {
            if (names.get(i).startsWith(letters)) {
                return i;
            }
        }
        return -1;
    }

    private boolean afternoon() {
        hour += hour > 0 && hour < 12 ? 12 : 0;
        return true;
    }

    /** {@code 26-May-1999}. */
    private boolean parts(String word) {
        boolean all = true;
        for (String part : word.split("-", 4)) {
            all &= !part.isEmpty() && add(part);
        }
        return all;
    }

    private boolean number(String word) {
        int n = digits(word, 0, word.length());
        if (n < 0) {
            return false;
        }
        if (word.length() <= 2 && day == 0) {
            day = n;
        } else if (year < 0) {
            year = word.length() > 3 ? n : n < 70 ? 2000 + n : 1900 + n;
        } else {
            return false;
        }
        return true;
    }

    /** {@code 22:18}, {@code 22:18:04} or {@code 22:18:04.123}. */
    private boolean time(String word) {
        int first = word.indexOf(':');
        int next = word.indexOf(':', first + 1);
        int end = next < 0 ? word.length() : next;
        hour = digits(word, 0, first);
        minute = digits(word, first + 1, end);
        second = next < 0 ? 0 : digits(word, next + 1, Math.min(word.length(), next + 3));
        return hour >= 0 && minute >= 0 && second >= 0;
    }

    /** {@code +0200} or {@code -05:30}. */
    private boolean zone(String word) {
        String digits = word.substring(1).replace(":", "");
        int n = digits(digits, 0, digits.length());
        if (n >= 0 && digits.length() <= 4) {
            int minutes = digits.length() <= 2 ? n * 60 : n / 100 * 60 + n % 100;
            offset = word.charAt(0) == '-' ? -minutes : minutes;
            hasZone = true;
        }
        return n >= 0;
    }

    private static int digits(String word, int from, int to) {
        int n = 0;
        for (int i = from; i < to; i++) {
            char c = word.charAt(i);
            if (c < '0' || c > '9' || to - from > 4) {
                return -1;
            }
            n = 10 * n + c - '0';
        }
        return from < to ? n : -1;
    }

    /** The time in milliseconds, cut to the second, or empty when the text is no date. */
    OptionalLong instant() {
        if (iso.isPresent()) {
            return iso;
        }
        if (year < 0 || month == 0 || day == 0 || hour < 0) {
            return OptionalLong.empty();
        }
        try {
            LocalDateTime local = LocalDateTime.of(year, month, day, hour, minute, Math.min(second, 59));
            return OptionalLong.of((local.toEpochSecond(ZoneOffset.UTC) - offset * 60L) * 1000);
        } catch (DateTimeException _) {
            return OptionalLong.empty();
        }
    }
}
