package datapunk.lake.mcp.prose;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The numbers, dates and times that the tools have returned, in fields and in texts.
 *
 * <p>A number in the prose counts as returned if a returned one rounds to it, also after a conversion of its unit. For
 * example, 42,195 metres cover "42.2 km", "42 km" and "26.2 miles", and 27,000 seconds cover "7.5 hours" and "7 h 30
 * min". They do not cover "42.5 km" or "about 40 km". What a number stands for is not checked.
 */
public final class ReturnedFacts {
    /** Digits with separators of thousands or a decimal separator, in the English or the German way. */
    static final Pattern NUMBER =
            Pattern.compile("\\d{1,3}(?:[.,'’\\u00a0\\u202f]\\d{3})++(?:[.,]\\d+)?(?!\\d)|\\d+(?:[.,]\\d+)?");

    private static final Pattern REFERENCE = Pattern.compile("r\\d+");
    private static final Set<String> VALUES = Set.of("value", "total", "average", "min", "max");
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private static final Map<String, List<Double>> DIVISORS = Map.of(
            "m", List.of(1_000.0, 1_609.344, 0.3048),
            "s", List.of(60.0, 3_600.0, 86_400.0),
            "kg", List.of(0.45359237));

    private final NavigableSet<BigDecimal> numbers = new TreeSet<>();
    private final Set<String> moments = new HashSet<>();

    /** Adds all that a result has. */
    public void add(JsonObject result) {
        add(result, "", "");
    }

    /** The unit of a result applies to its values. Any other field has the unit in its name, or in its parent's. */
    private void add(@Nullable Object value, String unit, String unitOfResult) {
        switch (value) {
            case JsonObject object -> {
                String ofResult = object.getValue("unit") instanceof String named ? named : unitOfResult;
                for (String field : object.fieldNames()) {
                    addText(field); // Counts by year have the year as their name.
                    add(object.getValue(field), VALUES.contains(field) ? ofResult : findUnit(field, unit), ofResult);
                }
            }
            case JsonArray array -> array.forEach(element -> add(element, unit, unitOfResult));
            case Number number -> addAmount(new BigDecimal(number.toString()).abs(), unit);
            case String text -> addText(REFERENCE.matcher(text).matches() ? "" : text);
            case null, default -> {}
        }
    }

    private static String findUnit(String field, String ofParent) {
        String name = field.toLowerCase(Locale.ROOT);
        if (name.endsWith("meters") || name.endsWith("_m")) {
            return "m";
        } else if (name.endsWith("seconds")) {
            return "s";
        }
        return name.endsWith("minutes") ? "min" : ofParent;
    }

    private void addAmount(BigDecimal amount, String unit) {
        numbers.add(amount);
        if (unit.equals("min")) {
            addConversions(amount.multiply(BigDecimal.valueOf(60)), "s");
        } else {
            addConversions(amount, unit);
        }
    }

    private void addConversions(BigDecimal amount, String unit) {
        for (double divisor : DIVISORS.getOrDefault(unit, List.of())) {
            numbers.add(amount.divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL64));
        }
        if (unit.equals("s")) {
            long minutes = Math.round(amount.doubleValue() / 60);
            long seconds = amount.longValue();
            for (long part :
                    List.of(minutes / 60, minutes % 60, seconds / 60 % 60, seconds / 86_400, seconds / 3_600 % 24)) {
                numbers.add(BigDecimal.valueOf(part));
            }
            moments.add(minutes / 60 + ":" + minutes % 60); // A duration may be written as 7:30.
        }
    }

    /** The days and months of dates are no numbers, or nearly every small number would count as returned. */
    private void addText(String text) {
        int position = 0;
        for (DateMention mention : DateMention.findAll(text)) {
            addNumbers(text.substring(position, mention.start()));
            mention.readings().forEach(reading -> reading.forEach(this::addMoment));
            position = mention.end();
        }
        addNumbers(text.substring(position));
    }

    private void addNumbers(String text) {
        NUMBER.matcher(text).results().forEach(match -> numbers.addAll(readNumber(match.group())));
    }

    private void addMoment(String moment) {
        moments.add(moment);
        String[] parts = moment.split("-", -1);
        if (parts.length == 3 && !parts[0].isEmpty()) {
            numbers.add(new BigDecimal(parts[0]));
            moments.add(parts[0] + "-" + parts[1] + "-");
            moments.add("*-" + parts[1] + "-" + parts[2]);
        }
    }

    boolean hasNumber(String digits) {
        return readNumber(digits).stream().anyMatch(number -> {
            BigDecimal margin = number.ulp().multiply(HALF);
            return !numbers.subSet(number.subtract(margin), true, number.add(margin), false)
                    .isEmpty();
        });
    }

    boolean hasDate(DateMention mention) {
        return mention.readings().stream().anyMatch(reading -> reading.stream().allMatch(this::hasMoment));
    }

    /** The prose may leave out the year of a date. It may add one to a date of an email, if that year was returned. */
    private boolean hasMoment(String moment) {
        int dash = moment.indexOf('-');
        return moments.contains(moment)
                || moments.contains("*" + moment)
                || (dash > 0 && moments.contains(moment.substring(dash)) && hasNumber(moment.substring(0, dash)));
    }

    /** Lists the readings of a number, of which "1,234" has two. */
    private static List<BigDecimal> readNumber(String text) {
        String digits = text.replaceAll("[^\\d.,]", "");
        var readings = new ArrayList<BigDecimal>();
        if (digits.matches("[1-9]\\d{0,2}(,\\d{3})*+(\\.\\d+)?|\\d+(\\.\\d+)?")) {
            readings.add(new BigDecimal(digits.replace(",", "")));
        }
        if (digits.matches("[1-9]\\d{0,2}(\\.\\d{3})*+(,\\d+)?|\\d+,\\d+")) {
            readings.add(new BigDecimal(digits.replace(".", "").replace(',', '.')));
        }
        return readings;
    }
}
