package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Payment;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.SeededRandom;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Pays by card before leaving a shop or a sight, and settles the regular bills on the first day of each month. */
final class Wallet implements Habit {
    private static final List<String> REGULAR = List.of("rent", "insurance", "phone", "top-up");
    private static final int SECONDS_BEFORE_LEAVING = 300;

    private final Phrases phrases;

    Wallet(Phrases phrases) {
        this.phrases = phrases;
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        var occasion = new Occasion(day.date(), random);
        for (Stay stay : day.stays()) {
            phrases.any("pay " + stay.address().name(), occasion)
                    .ifPresent(parts -> things.accept(payByCard(stay.end() - SECONDS_BEFORE_LEAVING, parts, random)));
        }
        if (day.date().getDayOfMonth() == 1) {
            long second = Clocks.second(day.home(), day.date(), 6);
            for (String bill : REGULAR) {
                phrases.any("monthly " + bill, occasion).ifPresent(parts -> things.accept(settle(second, parts)));
            }
        }
    }

    /** The parts are the payee, the lowest and the highest price, and perhaps their currency. */
    private Payment payByCard(long second, List<String> parts, SeededRandom random) {
        String currency = parts.size() > 3 ? parts.get(3) : "EUR";
        double price = random.between(Double.parseDouble(parts.get(1)), Double.parseDouble(parts.get(2)));
        BigDecimal amount = BigDecimal.valueOf(Math.round(price * 10), 1)
                .setScale(Currency.getInstance(currency).getDefaultFractionDigits(), RoundingMode.HALF_UP);
        if (currency.equals("EUR")) {
            return Payment.byCard(second, parts.getFirst(), "", amount);
        }
        var rate =
                new BigDecimal(phrases.all("euros for " + currency).getFirst().getFirst());
        return new Payment(
                second,
                Payment.Method.CARD,
                parts.getFirst(),
                "",
                amount.multiply(rate).setScale(2, RoundingMode.HALF_UP),
                Optional.of(new Payment.Price(amount, currency)));
    }

    /** The parts are the counterparty, the purpose and the amount. */
    private static Payment settle(long second, List<String> parts) {
        var euros = new BigDecimal(parts.get(2));
        Payment.Method method = euros.signum() > 0 ? Payment.Method.DIRECT_DEBIT : Payment.Method.TRANSFER;
        return new Payment(second, method, parts.getFirst(), parts.get(1), euros, Optional.empty());
    }
}
