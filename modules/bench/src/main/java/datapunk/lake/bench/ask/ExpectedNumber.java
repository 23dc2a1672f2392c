package datapunk.lake.bench.ask;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A count, or an amount with a unit and a tolerance.
 *
 * <p>Dates and times of day are removed from the prose first. Each remaining number is read in the English and in the
 * German way, and converted by its unit. Thus "18,574 m" and "18,6 km" both state 18.574 km ± 0.1, and "24 km" does not
 * state the count 24.
 */
record ExpectedNumber(double value, Unit unit, double tolerance) implements ExpectedAnswer {
    /** The words for 0 to 12. "One" is too often a pronoun to count. */
    private static final List<String> WORDS = List.of(
            "zero|null",
            "eins",
            "two|zwei",
            "three|drei",
            "four|vier",
            "five|fünf",
            "six|sechs",
            "seven|sieben",
            "eight|acht",
            "nine|neun",
            "ten|zehn",
            "eleven|elf",
            "twelve|zwölf");

    private static final String HUNDRED = "(a|one) hundred|(ein)?hundert";
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d?(:\\d\\d){1,2}");
    private static final Pattern AMOUNT = Pattern.compile("(?iU)(?<currency>(€|EUR) ?)?(?<![\\d.,-])"
            + "((?<digits>\\d{1,3}(\\h\\d{3})+\\b|\\d+([.,]\\d+)*)|\\b(?<word>" + String.join("|", WORDS) + "|"
            + HUNDRED + ")(mal)?\\b)([\\h*-]*(?<unit>" + Unit.joinSpellings() + ")(?!\\w))?");

    /** A unit, as a multiple of the base unit of its dimension. */
    enum Unit {
        NONE("count", 1, "(?!)"),
        M("length", 1, "m|met(re|er)[sn]?"),
        KM("length", 1000, "km|kilomet(re|er)[sn]?"),
        MILE("length", 1609.344, "miles?"),
        KG("mass", 1, "kg|kilos?|kilogram[sm]?"),
        MIN("time", 60, "mins?|minute[sn]?"),
        S("time", 1, "s|seconds?|sekunden?"),
        H("time", 3600, "h|hours?|stunden?"),
        EUR("money", 1, "€|eur|euros?");

        private final String dimension;
        private final double factor;
        private final String spellings;

        Unit(String dimension, double factor, String spellings) {
            this.dimension = dimension;
            this.factor = factor;
            this.spellings = spellings;
        }

        static String joinSpellings() {
            return Stream.of(values()).map(unit -> unit.spellings).collect(Collectors.joining("|"));
        }

        static Unit parse(String word) {
            return Stream.of(values())
                    .filter(unit -> word.matches("(?i)" + unit.spellings))
                    .findFirst()
                    .orElse(NONE);
        }
    }

    /** Parses {@code 24}, {@code 456 EUR} or {@code 70.7 kg ± 0.05}. */
    static ExpectedNumber parse(String text) {
        List<String> words = List.of(text.split(" "));
        return new ExpectedNumber(
                Double.parseDouble(words.get(0)),
                words.size() > 1 ? Unit.valueOf(words.get(1).toUpperCase(Locale.ROOT)) : Unit.NONE,
                words.size() > 3 ? Double.parseDouble(words.get(3)) : 0);
    }

    @Override
    public boolean isStatedIn(String prose) {
        String rest = TIME_OF_DAY.matcher(ExpectedDate.removeDates(prose)).replaceAll("…");
        return AMOUNT.matcher(rest)
                .results()
                .anyMatch(found -> isClose(found) && ExpectedAnswer.isAsserted(rest, found));
    }

    private boolean isClose(MatchResult found) {
        Unit stated = found.group("currency") == null
                ? Unit.parse(Objects.requireNonNullElse(found.group("unit"), ""))
                : Unit.EUR;
        DoubleStream readings = found.group("word") == null
                ? readDigits(found.group("digits").replaceAll("\\h", ""))
                : DoubleStream.of(readWord(found.group("word")));
        return stated.dimension.equals(unit.dimension)
                && readings.anyMatch(number -> Math.abs(number * stated.factor / unit.factor - value) <= tolerance);
    }

    private static DoubleStream readDigits(String digits) {
        String withSwappedSigns = digits.replace('.', '_').replace(',', '.').replace('_', ',');
        return Stream.of(digits, withSwappedSigns)
                .filter(english -> english.matches("\\d+(,\\d{3})*(\\.\\d+)?"))
                .mapToDouble(english -> Double.parseDouble(english.replace(",", "")));
    }

    private static int readWord(String word) {
        for (int number = 0; number < WORDS.size(); number++) {
            if (word.matches("(?iU)" + WORDS.get(number))) {
                return number;
            }
        }
        return 100;
    }

    @Override
    public String toString() {
        String number = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        return unit == Unit.NONE ? number : number + " " + unit.name().toLowerCase(Locale.ROOT);
    }
}
