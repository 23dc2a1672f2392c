package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.search.booking.Price;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.Map;
import java.util.stream.Collectors;

/** Calculates with exact amounts of money, and writes them as an answer has them. */
final class Prices {
    private static final int USUAL_DECIMALS = 2;
    private static final Map<String, Integer> DECIMALS = Currency.getAvailableCurrencies().stream()
            .filter(one -> one.getDefaultFractionDigits() >= 0)
            .collect(Collectors.toMap(Currency::getCurrencyCode, Currency::getDefaultFractionDigits));

    private Prices() {}

    static Price add(Price one, Price other) {
        if (!one.currency().equals(other.currency())) {
            throw new IllegalArgumentException("Currencies are never added together.");
        }
        return new Price(one.amount().add(other.amount()), one.currency());
    }

    /** Divides an amount, and rounds to the decimals that it is shown with. */
    static BigDecimal divide(Price price, double divisor) {
        return price.amount().divide(BigDecimal.valueOf(divisor), state(price).scale(), RoundingMode.HALF_UP);
    }

    /** Returns an amount with the usual decimals of its currency, or with more if it needs them. */
    static BigDecimal state(Price price) {
        int usual = DECIMALS.getOrDefault(price.currency(), USUAL_DECIMALS);
        return price.amount()
                .setScale(Math.max(usual, price.amount().stripTrailingZeros().scale()));
    }

    static HistoryAnswer.Amount describe(Price price) {
        return new HistoryAnswer.Amount(price.currency(), state(price).toPlainString());
    }
}
