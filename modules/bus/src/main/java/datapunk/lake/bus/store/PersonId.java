package datapunk.lake.bus.store;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names a person: by a contact's ID, by {@code me}, or by an alias. An alias is an email address, a phone number, or a
 * name in one source, such as {@code whatsapp:Ida Brandt}.
 *
 * @param text in canonical form: an address in lower case, a number as digits after an optional plus
 */
public record PersonId(Type type, String text) {
    /** The user. */
    public static final PersonId ME = new PersonId(Type.ME, "me");

    /** The longest ID. */
    public static final int MAX_LENGTH = 200;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9._-]*:\\S.*");
    private static final Pattern EMAIL = Pattern.compile("[^\\s<>]+@[^\\s<>@]+");
    private static final Pattern PHONE = Pattern.compile("[\\p{Cf}(]*[+＋]?[\\p{Nd}\\p{Z}\\p{Pd}\\p{Cf}()/.]{3,40}");
    private static final int FEWEST_DIGITS = 3;

    /** What an ID consists of. */
    public enum Type {
        ME,
        CONTACT,
        EMAIL,
        PHONE,
        NAME
    }

    /** Returns the ID that a text is. A name without a source is none. */
    public static Optional<PersonId> parse(String written) {
        String text = written.strip();
        if (text.equals(ME.text)) {
            return Optional.of(ME);
        }
        if (NAME.matcher(text).matches()) {
            return create(Type.NAME, text);
        }
        return parseAddress(text)
                .or(() -> ItemId.parse(text)
                        .filter(id -> id.time() == ItemId.NO_TIME)
                        .map(id -> new PersonId(Type.CONTACT, id.text())));
    }

    /** Returns the email address or phone number that a text is. */
    public static Optional<PersonId> parseAddress(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        if (text.contains("@")) {
            return EMAIL.matcher(text).matches()
                            && !NAME.matcher(text.toLowerCase(Locale.ROOT)).matches()
                    ? create(Type.EMAIL, text.toLowerCase(Locale.ROOT))
                    : Optional.empty();
        }
        if (!PHONE.matcher(text).matches()) {
            return Optional.empty();
        }
        var digits = new StringBuilder();
        text.codePoints().filter(Character::isDigit).forEach(digit -> digits.append(Character.digit(digit, 10)));
        String plus = text.contains("+") || text.contains("＋") ? "+" : "";
        return digits.length() < FEWEST_DIGITS ? Optional.empty() : create(Type.PHONE, plus + digits);
    }

    private static Optional<PersonId> create(Type type, String text) {
        boolean isPrintable = text.codePoints()
                .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
        return isPrintable && text.length() <= MAX_LENGTH ? Optional.of(new PersonId(type, text)) : Optional.empty();
    }

    /** Whether records name a person this way. */
    public boolean isAlias() {
        return type != Type.ME && type != Type.CONTACT;
    }
}
