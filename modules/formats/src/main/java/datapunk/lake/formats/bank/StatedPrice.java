package datapunk.lake.formats.bank;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import java.util.Optional;

/**
 * The price of an order or a booking.
 *
 * @param amount a decimal with a point and without a sign
 * @param currency an ISO 4217 code, or empty
 */
public record StatedPrice(String amount, String currency) {
    /**
     * Parses a price such as {@code 1234.5}, {@code 2,99 €} or {@code $1,200}, and reports a currency that it assumes.
     *
     * @param statedCurrency a code or symbol from another field, or empty
     */
    public static Optional<StatedPrice> parse(String text, String statedCurrency, Sink sink) {
        return WrittenAmount.parse(removeDash(text.strip())).flatMap(written -> {
            String currency = Currencies.find(statedCurrency)
                    .or(() -> Currencies.find(written.currency()))
                    .or(() -> Currencies.assume(statedCurrency.isEmpty() ? written.currency() : statedCurrency, sink))
                    .orElse("");
            // A program writes 1.250 with decimals, and a person writes 1.250 € with thousands.
            boolean hasThousands = !written.currency().isEmpty()
                    && Currencies.countDecimals(currency) < 3
                    && written.findAmbiguousMark().equals(Optional.of('.'));
            return written.readPreferring(hasThousands ? ',' : '.')
                    .map(value -> new StatedPrice(PaymentWriter.format(value.abs(), currency), currency));
        });
    }

    /** A dash stands for no cents, as in {@code 20,- €}. */
    private static String removeDash(String text) {
        return text.indexOf('-') < 0 && text.indexOf('–') < 0 ? text : text.replaceFirst("[.,][-–]+", "");
    }

    /** Adds the attributes {@code amount} and {@code currency}. */
    public void addTo(AttributesBuilder attributes) {
        attributes.put("amount", amount);
        if (!currency.isEmpty()) {
            attributes.put("currency", currency);
        }
    }
}
