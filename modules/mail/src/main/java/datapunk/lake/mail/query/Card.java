package datapunk.lake.mail.query;

import datapunk.lake.mail.header.Mailbox;
import datapunk.lake.model.contact.BirthDate;
import java.util.List;
import java.util.OptionalDouble;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One version of a contact item.
 *
 * @param names its names and email addresses
 * @param uid its ID in the address book, or empty
 * @param sharesUid whether its file has this UID under another name too
 * @param revised when it was last changed, in seconds
 */
record Card(
        UUID id,
        String name,
        String text,
        List<String> names,
        List<String> links,
        String source,
        String uid,
        boolean sharesUid,
        OptionalDouble revised) {
    private static final Pattern PHONE = Pattern.compile("^(?:.*: )?(\\+?[\\d ()/.-]{6,30})");
    private static final Pattern DATE = Pattern.compile("(?:\\d{4}|-)-\\d\\d-\\d\\d");
    private static final String BIRTHDAY = "Birthday: ";
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");

    /** A shorter UID may be a row number, which other address books use too. */
    private static final int UNIQUE_UID = 16;

    Stream<String> addresses() {
        return names.stream().map(name -> Mailbox.parse(name).address()).filter(address -> !address.isEmpty());
    }

    /** The numbers that are a line of its text, with or without a label. */
    Stream<PhoneNumber> phones() {
        return text.lines()
                .map(line -> line.substring(line.lastIndexOf(':') + 1).strip())
                .filter(value -> !DATE.matcher(value).matches())
                .flatMap(value -> PhoneNumber.parse(value).stream());
    }

    /** The birthdays that its text has as dates. */
    Stream<BirthDate> listBirthdays() {
        return text.lines()
                .filter(line -> line.startsWith(BIRTHDAY))
                .flatMap(line ->
                        BirthDate.parse(line.substring(BIRTHDAY.length()).strip()).stream());
    }

    /** What identifies the person: an address, or the name together with a phone number or the same details. */
    List<String> keys() {
        String folded = Contact.fold(name) + "\n";
        Stream<String> phones = text.lines()
                .map(PHONE::matcher)
                .filter(line -> line.matches() && !DATE.matcher(line.group(1)).matches())
                .map(line -> folded + NOT_DIGITS.matcher(line.group(1)).replaceAll(""));
        Stream<String> unified = phones().filter(PhoneNumber::isInternational)
                .map(number -> folded + MobileForms.unify(number.digits()));
        return Stream.of(addresses(), phones, unified, Stream.of(folded + text))
                .flatMap(keys -> keys)
                .toList();
    }

    /** What identifies the card across exports, also after its name has changed. */
    Stream<String> uidKeys(boolean isShared) {
        if (uid.isEmpty()) {
            return Stream.empty();
        }
        Stream<String> evidence = isShared
                ? Stream.of(Contact.fold(name))
                : uid.length() < UNIQUE_UID ? Stream.of(Contact.fold(name).split(" ", -1)) : Stream.of("");
        return evidence.map(part -> "\0" + uid + "\0" + part);
    }
}
