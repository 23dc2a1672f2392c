package datapunk.lake.search.receipt;

import datapunk.lake.model.text.WordPattern;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.text.PhraseLists;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the one total that a text states with a currency.
 *
 * <p>A total is an amount right after a label such as "Total" or "Gesamtbetrag". In "Parking: EUR 14.00 a day. Subtotal:
 * EUR 250.00. Total (incl. VAT): EUR 267.00", only the last amount is one. A text may repeat its total, but if it has
 * two different ones, neither is returned.
 */
public final class LabelledTotal {
    /** Each label has one of these phrases, so that the search index can find the texts. */
    static final List<String> KEY_PHRASES = PhraseLists.expand(
            "total, (amount|price|you|have) paid, amount (charged|due), summe,"
                    + " gesamt[betrag|preis|summe|kosten], end(betrag|preis|summe), rechnungs(betrag|summe), zahlbetrag, bestellsumme");

    private static final String LABEL =
            "total(?: (?:price|amount|cost|charges?|fare|sum|payment))?(?: (?:paid|charged|due|to pay|payable))?"
                    + "|(?:amount|price|you(?: have)?) paid|amount (?:charged|due)"
                    + "|gesamt(?:betrag|preis|summe|kosten)?|summe|end(?:betrag|preis|summe)|rechnungs(?:betrag|summe)|zahlbetrag|bestellsumme";

    /** These make the label that of a part, of money that comes back, or of something that was not bought. */
    private static final Pattern QUALIFIER = WordPattern.compile(
            "(?iu)\\b(?:sub|net|netto|tax|vat|mwst|items?|parking|shipping|delivery|savings?|discount|refund|credit|estimated"
                    + "|cart|basket|previous|points|zwischen|voraussichtliche\\w?)[ .-]{1,2}$");

    private static final String SPACE = "[\\s\\h]";
    private static final String CURRENCY = "(?-i:[A-Z]{3})(?!\\p{L})|(?:US|CA|AU|NZ)?\\$|[€£¥円]|euros?\\b|zł|kč";
    private static final String NUMBER =
            "(?>\\d{1,3}(?:[.,'’\\h]\\d{3}(?!\\d)){1,3}(?:[.,]\\d\\d?)?|\\d{1,9}(?:[.,]\\d\\d?)?)(?![.,]?\\d)";
    private static final String AMOUNT = "(?:(?<before>" + CURRENCY + ")\\h?(?<first>" + NUMBER
            + ")|(?<![\\d.,])(?<second>" + NUMBER + ")(?:[.,][-–])?\\h?(?<after>" + CURRENCY + "))";
    private static final String REMARK =
            "(?:,? (?:\\([^()\\n]{1,40}\\)|(?:incl|inkl)\\w*\\.? (?:\\d\\d? ?% )?\\p{L}{3,14}\\.?(?: (?:and|und) \\p{L}{3,14})?|brutto"
                    + "|(?:for|of|für) (?:your|the|this|ihren?|deinen?|\\d\\d?) \\p{L}{3,14}))?";
    private static final Pattern TOTAL = Pattern.compile("(?iu)(?<!\\p{L})(?:" + LABEL + ")" + REMARK
            + "(?: (?:is|was|of|comes to|beträgt|betrug|von|in höhe von))?(?:[:|*=.]|" + SPACE + "){1,80}+" + AMOUNT);
    private static final Pattern ANY_AMOUNT = Pattern.compile("(?iu)" + AMOUNT);
    private static final Pattern RATE =
            WordPattern.compile("(?iu)\\h?(?:/|(?:a|per|pro|je|each) (?:day|night|person|tag|nacht)|off\\b|or more)");
    private static final Keywords LABEL_STARTS =
            new Keywords("total, amount, price, you, gesamt-, summe, end-, rechnungs-, zahlbetrag, bestellsumme");
    private static final Pattern DIGITS = Pattern.compile("\\d[\\d.,'’\\h]{0,20}");

    /** The characters around an amount in which its currency or a qualifier can be. */
    private static final int CONTEXT = 20;

    /** Some codes are English words, as in "TOTAL 3 ALL". */
    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getDefaultFractionDigits() >= 0)
            .map(Currency::getCurrencyCode)
            .filter(code -> !code.matches("ALL|TOP|CUP"))
            .collect(Collectors.toSet());

    private static final Map<String, String> SYMBOLS = Stream.of(
                    "€ EUR",
                    "EURO EUR",
                    "EUROS EUR",
                    "£ GBP",
                    "$ USD",
                    "US$ USD",
                    "CA$ CAD",
                    "AU$ AUD",
                    "NZ$ NZD",
                    "¥ JPY",
                    "円 JPY",
                    "ZŁ PLN",
                    "KČ CZK")
            .map(pair -> pair.split(" "))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    private static final Pattern DOLLAR_CODE = WordPattern.compile("\\h?(CAD|AUD|NZD|SGD|HKD|MXN)\\b");

    private LabelledTotal() {}

    /** Returns the total of a text, unless it has none or several different ones. */
    public static Optional<Price> find(String text) {
        Set<Price> totals = new HashSet<>();
        for (MatchResult total : LABEL_STARTS.match(TOTAL, text).toList()) {
            boolean isPart = QUALIFIER
                    .matcher(text)
                    .region(Math.max(0, total.start() - CONTEXT), total.start())
                    .find();
            if (!isPart
                    && !RATE.matcher(text).region(total.end(), text.length()).lookingAt()) {
                read(total, text).filter(money -> money.amount().signum() > 0).ifPresent(totals::add);
            }
        }
        return totals.size() == 1 ? totals.stream().findFirst() : Optional.empty();
    }

    /** Finds where the first total ends. What follows is usually a footer. */
    static int findEnd(String text) {
        return LABEL_STARTS.match(TOTAL, text).findFirst().map(MatchResult::end).orElse(0);
    }

    /** Lists the different amounts of a text that have a currency, with or without a label. */
    static Set<Price> listAmounts(String text) {
        Set<Price> amounts = new HashSet<>();
        Matcher amount = ANY_AMOUNT.matcher(text).useTransparentBounds(true);
        for (Matcher digits = DIGITS.matcher(text); digits.find(); ) {
            amount.region(Math.max(0, digits.start() - CONTEXT), Math.min(text.length(), digits.end() + CONTEXT));
            while (amount.find() && amount.start() < digits.end()) {
                if (amount.end() > digits.start()) {
                    read(amount, text).ifPresent(amounts::add);
                }
            }
        }
        return amounts;
    }

    /** A last mark before one or two digits is the decimal mark, and every other one separates thousands. */
    private static Optional<Price> read(MatchResult amount, String text) {
        boolean isBefore = amount.group("before") != null;
        String written = amount.group(isBefore ? "before" : "after").toUpperCase(Locale.ROOT);
        Matcher dollar = DOLLAR_CODE.matcher(text).region(amount.end(), text.length());
        String currency =
                written.equals("$") && dollar.lookingAt() ? dollar.group(1) : SYMBOLS.getOrDefault(written, written);
        String number = amount.group(isBefore ? "first" : "second")
                .replaceAll("\\D(?=\\d{3})", "")
                .replace(',', '.');
        return CODES.contains(currency) ? Optional.of(new Price(new BigDecimal(number), currency)) : Optional.empty();
    }
}
