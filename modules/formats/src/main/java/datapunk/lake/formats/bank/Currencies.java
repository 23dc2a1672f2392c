package datapunk.lake.formats.bank;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises currencies by their codes and symbols. */
final class Currencies {
    /** The code of ISO 4217 for "no currency". */
    static final String UNKNOWN = "XXX";

    private static final int USUAL_DECIMALS = 2;
    private static final Map<String, Integer> DECIMALS = Currency.getAvailableCurrencies().stream()
            .collect(Collectors.toMap(Currency::getCurrencyCode, Currency::getDefaultFractionDigits));

    private static final Map<String, String> SYMBOLS = Stream.of(
                    "€ EUR",
                    "EURO EUR",
                    "£ GBP",
                    "US$ USD",
                    "CA$ CAD",
                    "A$ AUD",
                    "AU$ AUD",
                    "NZ$ NZD",
                    "HK$ HKD",
                    "R$ BRL",
                    "FR CHF",
                    "SFR CHF",
                    "₹ INR",
                    "₩ KRW",
                    "₪ ILS",
                    "₺ TRY",
                    "₴ UAH",
                    "₽ RUB",
                    "฿ THB",
                    "ZŁ PLN",
                    "KČ CZK",
                    "FT HUF",
                    "円 JPY",
                    "C$ CAD",
                    "S$ SGD",
                    "MX$ MXN",
                    "NT$ TWD",
                    "₱ PHP",
                    "₫ VND",
                    "₦ NGN",
                    "RM MYR",
                    "RP IDR",
                    "LEI RON",
                    "ЛВ BGN")
            .map(pair -> pair.split(" "))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    /** Symbols that several currencies share, each with the most common of them. */
    private static final Map<String, String> SHARED_SYMBOLS =
            Map.of("$", "USD", "¥", "JPY", "KR", UNKNOWN, "RS", "INR");

    private Currencies() {}

    /** Returns the code that a text certainly stands for. */
    static Optional<String> find(String text) {
        if (text.isEmpty() || DECIMALS.containsKey(text)) {
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        }
        if (isPlainCurrency(text)) {
            return Optional.ofNullable(SYMBOLS.get(text));
        }
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC).replace(".", "");
        String upper = plain.strip().toUpperCase(Locale.ROOT);
        return DECIMALS.containsKey(upper) ? Optional.of(upper) : Optional.ofNullable(SYMBOLS.get(upper));
    }

    /** Returns the most common currency of a shared symbol, and reports that. */
    static Optional<String> assume(String symbol, Sink sink) {
        Optional<String> assumed = Optional.ofNullable(SHARED_SYMBOLS.get(symbol.toUpperCase(Locale.ROOT)))
                .filter(code -> !code.equals(UNKNOWN));
        assumed.ifPresent(
                code -> sink.assumed("Several currencies have the symbol " + symbol + "; assumed " + code + "."));
        return assumed;
    }

    static boolean isCurrency(String text) {
        return find(text).isPresent() || SHARED_SYMBOLS.containsKey(text.toUpperCase(Locale.ROOT));
    }

    /** Whether a text is a code or symbol exactly as it is listed. */
    static boolean isPlainCurrency(String text) {
        return DECIMALS.containsKey(text) || SYMBOLS.containsKey(text) || SHARED_SYMBOLS.containsKey(text);
    }

    static int countDecimals(String code) {
        int decimals = DECIMALS.getOrDefault(code, USUAL_DECIMALS);
        return decimals < 0 ? USUAL_DECIMALS : decimals;
    }

    /**
     * Returns the currency of an amount, and reports if the file does not name it.
     *
     * @param stated a code, a symbol or nothing
     */
    static String choose(String stated, ReadOptions options, Sink sink) {
        return find(stated).or(options.statement()::currency).orElseGet(() -> {
            if (stated.matches("[A-Z]{3,5}")) {
                return stated; // Such as BTC.
            }
            String assumed = SHARED_SYMBOLS.getOrDefault(stated.toUpperCase(Locale.ROOT), UNKNOWN);
            String reason = assumed.equals(UNKNOWN)
                    ? "The file names no currency, so its amounts have none."
                    : "Several currencies have the symbol " + stated + "; assumed " + assumed + ".";
            sink.assumed(reason + " Use --currency to set it.");
            return assumed;
        });
    }
}
