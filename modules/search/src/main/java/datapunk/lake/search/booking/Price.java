package datapunk.lake.search.booking;

import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.store.PaymentAmount;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An exact amount in a currency. Prices are equal whatever their numbers of decimals. */
public record Price(BigDecimal amount, String currency) {
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,30})?");

    /** Reads two attributes. Empty if there is no amount; an edited export can have any text there. */
    public static Optional<Price> parse(@Nullable Object amount, @Nullable Object currency) {
        return amount instanceof String text && DECIMAL.matcher(text).matches()
                ? Optional.of(new Price(
                        new BigDecimal(text), currency instanceof String code ? code : PaymentAmount.NO_CURRENCY))
                : Optional.empty();
    }

    /** Adds up prices, for each currency. The most frequent currency comes first. */
    public static List<Price> addUp(Stream<Price> prices) {
        return prices
                .collect(Collectors.groupingBy(Price::currency, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(all -> -all.size()))
                .map(all -> new Price(
                        all.stream().map(Price::amount).reduce(BigDecimal.ZERO, BigDecimal::add),
                        all.getFirst().currency))
                .toList();
    }

    /** Returns it as the API has it. */
    public SpendingApi.Amount toAmount() {
        return new SpendingApi.Amount(amount.toPlainString(), currency);
    }

    /** Returns the same without its sign. */
    public Price abs() {
        return new Price(amount.abs(), currency);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Price price && amount.compareTo(price.amount) == 0 && currency.equals(price.currency);
    }

    @Override
    public int hashCode() {
        return 31 * amount.stripTrailingZeros().hashCode() + currency.hashCode();
    }
}
