package datapunk.lake.mail.query;

import static com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat.E164;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A phone number as an address book or a chat has it, often without a country.
 *
 * @param digits with a leading plus if it is international
 */
record PhoneNumber(String digits) {
    /** A shorter number, such as a short code, matches only itself. */
    private static final int LEAST_DIGITS = 7;

    /** Argentina's 15 can stand right before this many last digits. */
    private static final int COMMON_DIGITS = 6;

    private static final int MOST_CHARACTERS = 40;

    private static final Pattern WRITTEN =
            Pattern.compile("[+＋]?[\\p{Nd}\\p{Z}\\p{Pd}()/.]{3," + MOST_CHARACTERS + "}");
    private static final Pattern DIRECTION_MARKS = Pattern.compile("\\p{Cf}");

    /** How well two numbers agree, best first. */
    enum Match {
        /** They are written alike, or have the same country and national number. */
        EXACT,
        /** They have the same national number, and one has no country. */
        NATIONAL,
        /** One is the end of the other, as it is without a trunk prefix or an area code. */
        END,
        NONE
    }

    /** The number, if the text is nothing else. */
    static Optional<PhoneNumber> parse(String text) {
        if (isNormalised(text)) {
            return Optional.of(new PhoneNumber(text));
        }
        String plain = DIRECTION_MARKS.matcher(text).replaceAll("").strip();
        if (!WRITTEN.matcher(plain).matches()) {
            return Optional.empty();
        }
        String digits = PhoneNumberUtil.normalizeDigitsOnly(plain);
        if (plain.startsWith("+") || plain.startsWith("＋")) {
            digits = "+" + digits;
        } else if (digits.startsWith("00") && digits.length() > LEAST_DIGITS + 2) {
            digits = "+" + digits.substring(2);
        }
        return digits.length() < 3 ? Optional.empty() : Optional.of(new PhoneNumber(digits));
    }

    /** Most numbers come as a plus and digits, which is tested many times faster than the patterns. */
    private static boolean isNormalised(String text) {
        boolean isNormalised = text.startsWith("+") && text.length() > 3 && text.length() <= 1 + MOST_CHARACTERS;
        for (int i = 1; isNormalised && i < text.length(); i++) {
            isNormalised = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return isNormalised;
    }

    /** What all numbers that match have in common. */
    String end() {
        return digits.substring(Math.max(0, digits.length() - COMMON_DIGITS));
    }

    boolean isInternational() {
        return digits.startsWith("+");
    }

    /**
     * Compares two numbers. One without a country is read as it would be dialled in the country of the other. For example,
     * {@code 011 15 5555 0143} matches {@code +54 11 5555 0143}, because in Argentina it means {@code +54 9 11 5555 0143},
     * which is another {@linkplain MobileForms form} of that number.
     */
    Match compare(PhoneNumber other) {
        if (equals(other)) {
            return Match.EXACT;
        }
        if (Math.min(digits.length(), other.digits.length()) < LEAST_DIGITS || !end().equals(other.end())) {
            return Match.NONE;
        }
        if (isInternational()) {
            return other.compareWithInternational(digits);
        }
        if (other.isInternational()) {
            return compareWithInternational(other.digits);
        }
        return isEndOf(other.digits) || other.isEndOf(digits) ? Match.END : Match.NONE;
    }

    private Match compareWithInternational(String other) {
        var library = PhoneNumberUtil.getInstance();
        try {
            var parsed = library.parse(other, null);
            String region = library.getRegionCodeForCountryCode(parsed.getCountryCode());
            String full = MobileForms.unify(library.format(parsed, E164));
            if (full.equals(MobileForms.unify(library.format(library.parse(digits, region), E164)))) {
                return isInternational() ? Match.EXACT : Match.NATIONAL;
            }
            // Within an area of Argentina, a mobile number is dialled with 15 and without the area code.
            boolean isLocal = region.equals("AR") && digits.startsWith("15") && full.endsWith(digits.substring(2));
            return isLocal || isEndOf(other) || isEndOf(full) ? Match.END : Match.NONE;
        } catch (NumberParseException _) {
            return Match.NONE;
        }
    }

    /** A number with a country or a trunk prefix is complete, so it is not the end of another. */
    private boolean isEndOf(String other) {
        return !digits.startsWith("0") && !isInternational() && other.endsWith(digits);
    }
}
