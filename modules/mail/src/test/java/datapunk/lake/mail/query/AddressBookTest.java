package datapunk.lake.mail.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberType;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which contact a phone number or address in a chat belongs to. */
class AddressBookTest {
    private static Card card(String name, String text, String... addresses) {
        return new Card(
                UUID.randomUUID(), name, text, List.of(addresses), List.of(), "vcf", "", false, OptionalDouble.empty());
    }

    private static AddressBook book(Card... cards) {
        return new AddressBook(new Directory(List.of(cards)));
    }

    private static String name(AddressBook book, String address) {
        return book.describe(address).map(contact -> contact.getString("name")).orElse("nobody");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cell: +49 171 2345678          | +491712345678 | Ada
            0171 / 234 56 78               | +491712345678 | Ada
            +49 (0)171 2345678             | 01712345678   | Ada
            0049 171 2345678               | 01712345678   | Ada
            \u202a+49\u00a0171\u20112345678\u202c | +491712345678 | Ada
            (212) 555-0123                 | 12125550123   | Ada
            555-0123                       | +12125550123  | Ada
            8 (912) 345-67-89              | +79123456789  | Ada
            22000                          | 22000         | Ada
            22000                          | +491712322000 | nobody
            +43 171 2345678                | +491712345678 | nobody
            0172 2345678                   | +491712345678 | nobody
            030 2345678                    | +4915302345678 | nobody
            Birthday: 1990-01-01           | 19900101      | nobody
            +49 171 2345678                | Ada           | nobody
            """)
    void aNumberLinksInAnyNotationAndANameNever(String written, String address, String expected) {
        assertEquals(expected, name(book(card("Ada", written)), address));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +52 55 5555 0142       | +5215555550142 | Ada
            55 5555 0142           | +5215555550142 | Ada
            044 55 5555 0142       | +5215555550142 | Ada
            01 55 5555 0142        | +525555550142  | Ada
            +52 33 5555 0142       | +5215555550142 | nobody
            +1 555 555 0142        | +5215555550142 | nobody
            +54 11 5555 0143       | +5491155550143 | Ada
            +54 11 15 5555 0143    | +5491155550143 | Ada
            011 15 5555-0143       | +541155550143  | Ada
            011 5555-0143          | +5491155550143 | Ada
            15 5555-0143           | +5491155550143 | Ada
            02966 15 55-0143       | +5492966550143 | Ada
            0351 15 555-0143       | +5491155550143 | nobody
            +55 31 99555 0144      | +553195550144  | Ada
            (31) 99555-0144        | +553195550144  | Ada
            0 21 31 9555-0144      | +5531995550144 | Ada
            99555-0144             | +553195550144  | Ada
            +55 11 99555 0144      | +553195550144  | nobody
            +55 31 98555 0144      | +553195550144  | nobody
            +55 31 93555 0144      | +553135550144  | nobody
            +225 07 08 55 01 45    | +22508550145   | Ada
            +225 05 08 55 01 45    | +22508550145   | nobody
            01 97 55 01 46         | +22997550146   | Ada
            +237 6 77 55 01 47     | +23777550147   | Ada
            +49 1171 2345678       | +491712345678  | nobody
            345678                 | +491712345678  | nobody
            +999 171 2345678       | +491712345678  | nobody
            """)
    void twoFormsOfOneMobileNumberMatchInBothDirections(String one, String other, String expected) {
        assertEquals(expected, name(book(card("Ada", one)), other));
        assertEquals(expected, name(book(card("Ada", other)), one));
    }

    @Test
    void cardsWithSeveralFormsOfOneNumberAreOneContact() {
        assertEquals("Leo", name(book(card("Leo", "011 15 5555-0143\n11 5555-0143")), "+5491155550143"));
        assertEquals(
                "Ana", name(book(card("Ana", "+52 55 5555 0142"), card("Ana", "+52 1 55 5555 0142")), "+525555550142"));
    }

    @Test
    void theNationalAndTheInternationalNotationOfEveryCountryMatch() {
        var library = PhoneNumberUtil.getInstance();
        List<String> unmatched = new ArrayList<>();
        for (String region : library.getSupportedRegions()) {
            var number = library.getExampleNumberForType(region, PhoneNumberType.MOBILE);
            if (number != null && library.getNationalSignificantNumber(number).length() >= 7) {
                String national = library.format(number, PhoneNumberFormat.NATIONAL);
                String international = library.format(number, PhoneNumberFormat.E164);
                if (book(card("Ada", national)).describe(international).isEmpty()
                        || book(card("Ada", international)).describe(national).isEmpty()) {
                    unmatched.add(region + " " + national + " " + international);
                }
            }
        }
        assertEquals(List.of(), unmatched);
    }

    @Test
    void aNationalNumberThatTwoCountriesHaveLinksToNobody() {
        var book = book(card("Ada", "+49 171 2345678"), card("Ben", "+43 171 2345678"));
        assertEquals("nobody", name(book, "01712345678"));
        assertEquals("Ben", name(book, "+431712345678"));
    }

    @Test
    void aSharedNumberNamesNeitherContact() {
        var book = book(card("Ada", "030 2345678", "ada@example.org"), card("Ben", "030 234 56 78", "ben@example.org"));
        assertEquals("nobody", name(book, "+49302345678"));
    }
}
