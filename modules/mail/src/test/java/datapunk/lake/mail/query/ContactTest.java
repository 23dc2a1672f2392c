package datapunk.lake.mail.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalDouble;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which cards are the same person. */
class ContactTest {
    private static Card card(String name, String text, String... addresses) {
        return new Card(
                UUID.randomUUID(), name, text, List.of(addresses), List.of(), "vcf", "", false, OptionalDouble.empty());
    }

    private static List<String> names(Card... cards) {
        return Contact.merge(List.of(cards)).stream().map(Contact::name).toList();
    }

    @Test
    void cardsThatShareAnAddressAreOnePersonNamedByTheMostDetailedCard() {
        assertEquals(
                List.of("Ada Lovelace"),
                names(
                        card("Ada", "", "A@x.org"),
                        card("A. L.", "", "b@x.org"),
                        card("Ada Lovelace", "London", "a@x.org", "B@X.org")));
    }

    @Test
    void aNameIdentifiesAPersonOnlyWithAPhoneNumber() {
        assertEquals(
                1,
                names(card("Zoë", "cell: +45 12 34 56 78"), card("zoe", "+4512345678\nLondon"))
                        .size());
        assertEquals(
                2,
                names(card("Zoe", "+45 12 34 56 78"), card("Ben", "+45 12 34 56 78"))
                        .size());
        assertEquals(
                2,
                names(card("Zoe", "1111111\nBirthday: 1990-01-01"), card("Zoe", "2222222\nBirthday: 1990-01-01"))
                        .size());
    }
}
