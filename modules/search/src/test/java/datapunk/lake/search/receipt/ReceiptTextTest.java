package datapunk.lake.search.receipt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.booking.Price;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read from emails without markup. */
class ReceiptTextTest {
    @ParameterizedTest
    @CsvSource({"Invoice R-1, true", "Ihre Mobilfunkrechnung, true", "Annual report, false"})
    void aLongTextCountsIfItBeginsAsAnInvoice(String heading, boolean counts) {
        String text = heading + "\nTotal: EUR 32.00\n" + "These terms apply. ".repeat(5000);

        assertEquals(counts, LabelledTotal.find(ReceiptText.selectPart(text)).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Optional parking: EUR 14.00 a day ~Total: EUR 267.00 | 267.00 EUR
            Gesamtbetrag 267,00 € | 267.00 EUR
            Zwischensumme: 1.000,00 EUR~Rechnungsbetrag (inkl. MwSt.): 1.190,00 EUR | 1190.00 EUR
            Sub total £10.00~Order total~~£1,212.5 | 1212.5 GBP
            Total price: ¥12,800 | 12800 JPY
            Der Gesamtpreis beträgt CHF 1'250.- | 1250 CHF
            Gesamt: 89,- € | 89 EUR
            Your total is $19.99 CAD. | 19.99 CAD
            Total for 3 nights: 1 234,50 EUR | 1234.50 EUR
            Total: EUR 20.00 ~Amount paid: 20 € | 20.00 EUR
            Total: EUR 20.00 ~Grand total: EUR 23.80 | none
            Total: EUR 20.00 ~Total: USD 20.00 | none
            Total: 267.00 | none
            Total: 3 ALL | none
            Total: -20.00 EUR | none
            Total: EUR 0.00 | none
            Total savings: EUR 5.00 | none
            Parking total: EUR 42.00 | none
            Total: EUR 89 per night | none
            Price: EUR 267.00 | none
            """)
    void findsTheOneTotal(String text, String expected) {
        assertEquals(expected, describe(LabelledTotal.find(text.replace('~', '\n'))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Inn Group | Booking confirmed | Booking H60050 at Hotel Corvo, Prague.~Arrival: 11 February 2022~Departure: 14 February 2022 | H60050 HOTEL Hotel Corvo 2022-02-11 Prague
            Portal | Ihre Buchung | Buchungsnummer: 4711-AB~Ihr Zimmer im Hotel Alte Post in Bad Tölz.~Anreise: Fr., 7. Januar 2022 | 4711-AB HOTEL Hotel Alte Post 2022-01-07 Bad Tölz
            Casa Azul | Your stay | Confirmation no. 99812~Check-in: March 3, 2023~Rua Nova 1, 4000-123 Porto | 99812 HOTEL Casa Azul 2023-03-03 Porto
            Central Rail | Your ticket | Leipzig to Hamburg on 18 March 2022, booking reference QH7T2M. Need a hotel? | QH7T2M TRAIN Central Rail: Your ticket 2022-03-18 Hamburg
            Nordluft | Ihr Flug nach Oslo | Buchungscode KXWPLM~Abflug: 09.06.2022 | KXWPLM FLIGHT Nordluft: Ihr Flug nach Oslo 2022-06-09 Oslo
            Casa Azul | Confirmed | Booking 99813. Arrival: 3 March 2023. Departure: 5 March 2023. | 99813 HOTEL Casa Azul 2023-03-03
            Records | Thank you | Your order #55012 of Hotel California was placed on 3 May 2022. | 55012 ORDER Records: Thank you
            """)
    void readsBookings(String sender, String subject, String body, String expected) {
        var text = new ReceiptText(sender, subject, body.replace('~', '\n'));
        PurchaseKind kind = text.findKind();
        String day = text.findFirstDay(kind).map(LocalDate::toString).orElse("");
        String town = text.listTowns(kind).stream().findFirst().orElse("");
        assertEquals(
                expected,
                String.join(" ", text.findReference(), kind.name(), text.findName(kind), day, town)
                        .strip());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Your receipt | Total: EUR 5.00 | 5.00 EUR
            Your receipt | Order 123456. Total: EUR 5.00. Unsubscribe from our newsletter. | 5.00 EUR
            Weekend in Rome | Book now! Hotel booking, total: EUR 199.00 | none
            Summer sale | Order 123456. Total: EUR 5.00 | none
            Ihr Angebot | Bestellung möglich. Gesamtbetrag: 5,00 € | none
            Our dinner | The total was EUR 50.00, I think. | none
            """)
    void takesNoTotalFromAdvertsAndOffers(String subject, String body, String expected) {
        assertEquals(expected, describe(new ReceiptText("", subject, body).findTotal()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Booking cancelled | | true
            Update | Your booking H12345 has been cancelled. | true
            Ihre Buchung | Wir haben Ihre Buchung H12345 wie gewünscht storniert. | true
            Confirmed, with free cancellation | It can be cancelled until 3 May. | false
            Confirmed | If your flight has been cancelled, call us. | false
            Bestätigung | Die Buchung ist bezahlt und kann storniert werden. | false
            """)
    void recognisesCancellations(String subject, String body, boolean expected) {
        assertEquals(expected, new ReceiptText("", subject, String.valueOf(body)).isCancellation());
    }

    @Test
    void readsAnyText() {
        List<String> pieces = List.of(
                "Total",
                ":",
                " ",
                "\n",
                "EUR",
                "€",
                "$",
                "1",
                "000",
                ".",
                ",",
                "'",
                "\u00a0",
                "Hotel ",
                "at ",
                "Arrival ",
                "31.02.2022",
                "booking ",
                "(",
                "\\E",
                "😀");
        var random = new Random(7);
        for (int i = 0; i < 3_000; i++) {
            String body = random.ints(random.nextInt(30), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            StatedTotal.read(new ItemId(0, new UUID(0, i)), new ReceiptText(body, "Receipt", body), Optional.empty())
                    .ifPresent(total ->
                            assertTrue(total.price().orElseThrow().amount().signum() > 0, body));
        }
    }

    private static String describe(Optional<Price> total) {
        return total.map(price -> price.amount().toPlainString() + " " + price.currency())
                .orElse("none");
    }
}
