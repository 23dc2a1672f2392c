package datapunk.lake.search.spending;

import datapunk.lake.search.booking.Price;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;

/** Writes the regular expression that finds an amount with its currency in a text, for Java and PostgreSQL alike. */
final class AmountPattern {
    private static final String SPACE = "[\\s\\u00a0\\u202f]{0,3}";
    private static final String THOUSANDS = "[.,'’ \\u00a0\\u202f]?";

    /** The usual symbols that differ from the code. */
    private static final Map<String, String> SYMBOLS = Map.ofEntries(
            Map.entry("EUR", "€"),
            Map.entry("GBP", "£"),
            Map.entry("JPY", "[¥￥円]"),
            Map.entry("CNY", "[¥￥元]"),
            Map.entry("CHF", "Fr\\.?"),
            Map.entry("PLN", "zł"),
            Map.entry("CZK", "Kč"),
            Map.entry("HUF", "Ft"),
            Map.entry("INR", "₹"),
            Map.entry("KRW", "₩"),
            Map.entry("DKK", "kr\\.?"),
            Map.entry("NOK", "kr\\.?"),
            Map.entry("SEK", "kr\\.?"));

    private static final Set<String> DOLLARS = Set.of("USD", "CAD", "AUD", "NZD", "SGD", "HKD", "MXN", "BRL");

    private AmountPattern() {}

    /** For 1234.50 EUR, it finds "EUR 1,234.50" and "1.234,50 €", but not "11234.50 €" or "$1234.50". */
    static String write(Price price) {
        BigDecimal amount = price.amount().abs().stripTrailingZeros();
        String whole = amount.toBigInteger()
                .toString()
                .replaceAll("(?<=\\d)(?=(\\d{3})+$)", Matcher.quoteReplacement(THOUSANDS));
        String plain = amount.toPlainString();
        String fraction =
                amount.scale() > 0 ? "[.,]" + plain.substring(plain.indexOf('.') + 1) + "0?" : "([.,](00|[-–]))?";
        String number = "(?<![0-9][.,'’])(?<![0-9])" + whole + fraction + "(?![.,'’]?[0-9])";
        String code = price.currency().replaceAll("[^A-Za-z0-9]", "");
        String currency = "(" + code + "|" + SYMBOLS.getOrDefault(code, DOLLARS.contains(code) ? "\\$" : code) + ")";
        return currency + SPACE + number + "|" + number + SPACE + currency;
    }
}
