package datapunk.lake.formats.bank;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount as a statement writes it, before its decimal mark is known: {@code -1.234,56 €}, {@code (12.50)} or {@code
 * £1,100.00 CR}.
 *
 * @param digits with their points and commas, but without spaces and apostrophes
 * @param currency a code or symbol, or empty
 */
record WrittenAmount(String digits, Sign sign, String currency) {
    private static final int MAX_LENGTH = 60;
    private static final int GROUP = 3;
    private static final Pattern PARTS =
            Pattern.compile("(\\D*?)((?:\\d|(?<!\\p{L})[.,](?=\\d))(?:[\\d.,]|[ '’](?=\\d{3}))*+)(\\D*)");
    private static final Pattern WITH_EXPONENT = Pattern.compile("-?\\d([.,]\\d+)?[eE][-+]?0?\\d");
    private static final Pattern WORD = Pattern.compile("[-+()]|[^-+() .]+");
    private static final Pattern WITH_POINT = Pattern.compile("(\\d*|\\d{1,3}(,\\d{2,3}){0,20},\\d{3})(\\.\\d*)?");
    private static final Pattern WITH_COMMA = Pattern.compile("(\\d*|\\d{1,3}(\\.\\d{3}){1,20})(,\\d*)?");
    private static final Set<String> DEBITS =
            Set.of("dr", "db", "d", "s", "debit", "debet", "dbit", "soll", "af", "belastung", "out");
    private static final Set<String> CREDITS =
            Set.of("cr", "c", "h", "credit", "crdt", "haben", "bij", "gutschrift", "in");

    /** The words for debit and credit are kept apart from the signs, because they mean the same in any column. */
    enum Sign {
        NONE,
        PLUS,
        MINUS,
        DEBIT,
        CREDIT;

        static Sign of(String word) {
            String lower = word.toLowerCase(Locale.ROOT);
            return switch (lower) {
                case "-", "(", ")" -> MINUS;
                case "+" -> PLUS;
                default -> DEBITS.contains(lower) ? DEBIT : CREDITS.contains(lower) ? CREDIT : NONE;
            };
        }

        boolean isNegative() {
            return this == MINUS || this == DEBIT;
        }
    }

    static Optional<WrittenAmount> parse(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        boolean isMinus = text.charAt(0) == '-';
        String unsigned = isMinus ? text.substring(1) : text;
        Optional<WrittenAmount> amount = isBareNumber(unsigned)
                ? Optional.of(new WrittenAmount(unsigned, isMinus ? Sign.MINUS : Sign.NONE, ""))
                : parseWithCurrency(text).or(() -> parseWithWords(text));
        return amount.filter(found -> found.fits('.') || found.fits(','));
    }

    /** Most amounts are, and need no regular expression. */
    private static boolean isBareNumber(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '0' || c > '9') && (i == 0 || (c != '.' && c != ','))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** Most other amounts have only a currency on one side, as in {@code EUR 3.00} or {@code $3.00}. */
    private static Optional<WrittenAmount> parseWithCurrency(String text) {
        int start = 0;
        while (start < text.length() && !Character.isDigit(text.charAt(start))) {
            start++;
        }
        int end = start > 0 ? text.length() : text.indexOf(' ');
        if (end < 0) {
            return Optional.empty();
        }
        String digits = text.substring(start, end);
        String currency = (start > 0 ? text.substring(0, start) : text.substring(end)).strip();
        return isBareNumber(digits) && Currencies.isPlainCurrency(currency)
                ? Optional.of(new WrittenAmount(digits, Sign.NONE, currency))
                : Optional.empty();
    }

    private static Optional<WrittenAmount> parseWithWords(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replace('\u200e', ' ') // The marks for the direction of writing.
                .replace('\u200f', ' ')
                .replace('−', '-')
                .replace('–', '-');
        Matcher parts = PARTS.matcher(removeExponent(plain));
        if (!parts.matches()) {
            return Optional.empty();
        }
        Sign sign = Sign.NONE;
        String currency = "";
        // An apostrophe in front keeps a spreadsheet from taking the minus for a formula.
        Matcher word = WORD.matcher(parts.group(1).replace("'", "") + " " + parts.group(3));
        while (word.find()) {
            if (Sign.of(word.group()) != Sign.NONE) {
                sign = Sign.of(word.group());
            } else if (currency.isEmpty() && Currencies.isCurrency(word.group())) {
                currency = word.group();
            } else {
                return Optional.empty();
            }
        }
        String digits = parts.group(2).replace(" ", "").replace("'", "").replace("’", "");
        return Optional.of(new WrittenAmount(digits, sign, currency));
    }

    /** Writes out a number that a spreadsheet has saved as {@code 1.25E+02}, with the same decimal mark. */
    private static String removeExponent(String text) {
        if (!WITH_EXPONENT.matcher(text).matches()) {
            return text;
        }
        var value = new BigDecimal(text.replace(',', '.')).stripTrailingZeros();
        String plain = value.toPlainString();
        // Three decimals could be taken for thousands.
        return (value.scale() == GROUP ? plain + "0" : plain).replace('.', text.contains(",") ? ',' : '.');
    }

    boolean isZero() {
        for (int i = 0; i < digits.length(); i++) {
            if (digits.charAt(i) > '0') {
                return false;
            }
        }
        return true;
    }

    /** Whether it can have this decimal mark. {@code 1,234} can have either, and {@code 0,234} only the comma. */
    boolean fits(char mark) {
        int decimals = digits.indexOf(mark);
        int lastGroup = digits.lastIndexOf(mark == '.' ? ',' : '.');
        if (lastGroup < 0) {
            return decimals == digits.lastIndexOf(mark);
        }
        int wholeEnd = decimals < 0 ? digits.length() : decimals;
        return wholeEnd - lastGroup == GROUP + 1
                && !(digits.startsWith("0") && decimals < 0)
                && (mark == '.' ? WITH_POINT : WITH_COMMA).matcher(digits).matches();
    }

    /** Returns the only mark that it has, if that may separate decimals as well as thousands. */
    Optional<Character> findAmbiguousMark() {
        int at = digits.length() - GROUP - 1;
        return at > 0 && !Character.isDigit(digits.charAt(at)) && fits('.') && fits(',')
                ? Optional.of(digits.charAt(at))
                : Optional.empty();
    }

    /** Returns its value with this decimal mark, or else with the other one. */
    Optional<BigDecimal> readPreferring(char mark) {
        return read(mark).or(() -> read(mark == '.' ? ',' : '.'));
    }

    /** Returns its value with its sign, unless it does not fit the decimal mark. */
    Optional<BigDecimal> read(char mark) {
        if (!fits(mark)) {
            return Optional.empty();
        }
        var value = new BigDecimal(
                mark == '.' ? digits.replace(",", "") : digits.replace(".", "").replace(',', '.'));
        return Optional.of(sign.isNegative() ? value.negate() : value);
    }
}
