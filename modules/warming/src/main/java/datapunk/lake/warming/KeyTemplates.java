package datapunk.lake.warming;

import datapunk.lake.warming.QuestionKey.Kind;
import java.time.LocalDate;

/**
 * Translates keys into the templates for which statistics are kept: not the third of May, but "today", "yesterday" or
 * "this week". So what was learned about today is still right after midnight. Days and spans up to {@link #AGES} units
 * old are identified by their age, older ones by their date. A template is two longs: user, kind, zoom and time in the
 * first, position or hash in the second.
 */
final class KeyTemplates {
    /** Number of ages that have their own template. */
    static final int AGES = 14;

    private static final int RELATIVE = 1 << 23;
    private static final int OFFSET = 1_000_000;
    private static final Kind[] KINDS = Kind.values();
    private static final long DAY = 86_400_000L;

    private int today = Integer.MIN_VALUE;
    private int week;
    private int month;
    private int year;

    /** Sets the current time. */
    void setTime(long now) {
        int day = (int) Math.floorDiv(now, DAY);
        if (day != today) {
            today = day;
            week = Math.floorDiv(day + 3, 7);
            LocalDate date = LocalDate.ofEpochDay(day);
            month = date.getYear() * 12 + date.getMonthValue() - 1;
            year = date.getYear();
        }
    }

    /** The current span of this unit. */
    private int current(int unit) {
        return switch (unit) {
            case 0 -> today;
            case 1 -> week;
            case 2 -> month;
            case 3 -> year;
            default -> 0;
        };
    }

    /** First long of a key's template. */
    long hi(QuestionKey key) {
        int time = switch (key.kind()) {
            case DAY, DAY_TILE -> encodeTime(today, key.day());
            case SPAN -> encodeTime(current(key.z()), key.x());
            case TILE, OTHER, PAGE -> 0;
        };
        return (long) key.user() << 32 | (long) key.kind().ordinal() << 29 | (long) (key.z() & 31) << 24 | time;
    }

    /** Second long of a key's template. */
    long lo(QuestionKey key) {
        return key.kind() == Kind.SPAN ? 0 : (long) key.x() << 32 | key.y() & 0xFFFFFFFFL;
    }

    private static int encodeTime(int current, int number) {
        int age = current - number;
        return age >= 0 && age < AGES ? RELATIVE | age : number + OFFSET & RELATIVE - 1;
    }

    /** The key that a template stands for at the current time. */
    QuestionKey key(long hi, long lo) {
        Kind kind = KINDS[(int) (hi >>> 29) & 7];
        int z = (int) (hi >>> 24) & 31;
        int user = user(hi);
        return switch (kind) {
            case SPAN -> new QuestionKey(user, kind, z, decodeTime(current(z), hi), 0, 0);
            case DAY, DAY_TILE -> new QuestionKey(user, kind, z, (int) (lo >>> 32), (int) lo, decodeTime(today, hi));
            case TILE, OTHER, PAGE -> new QuestionKey(user, kind, z, (int) (lo >>> 32), (int) lo, 0);
        };
    }

    private static int decodeTime(int current, long hi) {
        int time = (int) hi & 0xFFFFFF;
        return (time & RELATIVE) != 0 ? current - (time & RELATIVE - 1) : time - OFFSET;
    }

    /**
     * Age of a day or span in its unit; {@link #AGES} if it is older, and one more if it has no age or lies in the
     * future.
     */
    int age(QuestionKey key) {
        return switch (key.kind()) {
            case DAY, DAY_TILE -> age(today - key.day());
            case SPAN -> age(current(key.z()) - key.x());
            case TILE, OTHER, PAGE -> AGES + 1;
        };
    }

    private static int age(int age) {
        return age < 0 ? AGES + 1 : Math.min(age, AGES);
    }

    static int user(long hi) {
        return (int) (hi >>> 32);
    }
}
