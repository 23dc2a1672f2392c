package datapunk.lake.search.subject;

import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.spending.MerchantNames;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds where a card or cash payment was made.
 *
 * <p>With a time, that is where the user was then. With a day, it is a stay of that day that has the counterparty's
 * name, or else only the town in which the user spent the most time. A booking day can be up to five days late, so these
 * days are searched too, the latest first: for the name, and else for a country that uses the original currency. For
 * example, 1,200 JPY that are booked two days after a return from Kyoto belong to Japan, and to Kyoto only if the user
 * was in no other Japanese town on those days.
 */
public final class PaymentLocator {
    /** How many days a booking day can be after the payment. */
    public static final int MAX_DELAY_DAYS = 5;

    private final TimelineOutline timeline;
    private final Map<LocalDate, List<Presence>> days = new HashMap<>();
    private final Map<String, List<String>> words = new HashMap<>();

    /** Where the user was on a day. */
    record Location(Site site, LocalDate day) {}

    /** A site of a day, with the time that the user spent in its town on that day. */
    private record Presence(Location location, long millisInTown) {
        Site site() {
            return location.site();
        }
    }

    PaymentLocator(TimelineOutline timeline) {
        this.timeline = timeline;
    }

    /** Whether a payment can have a place. A statement without types shows a card only by a foreign amount. */
    static boolean isInPerson(BookedPayment payment) {
        return !payment.feed().equals("paypal")
                && switch (payment.method()) {
                    case "card", "cash" -> true;
                    case "other" -> payment.original().isPresent();
                    default -> false;
                };
    }

    /** Finds where the user was at an instant. */
    Optional<Location> locate(long time) {
        Site site = timeline.locate(time);
        return site.equals(Site.UNKNOWN)
                ? Optional.empty()
                : Optional.of(new Location(site, timeline.findDay(time, site)));
    }

    /** Finds the stay that has the name of a payment's counterparty. */
    Optional<Location> findByName(BookedPayment payment, LocalDate day) {
        List<String> counterparty = listWords(payment.counterparty());
        return listPossible(payment, day).stream()
                .filter(one -> !one.site().name().equals(one.site().locality().town())
                        && MerchantNames.hasName(
                                counterparty, listWords(one.site().name())))
                .map(Presence::location)
                .findFirst();
    }

    /** Finds the town or country of a payment without a time. */
    Optional<Location> findArea(BookedPayment payment, LocalDate day) {
        List<Presence> possible = listPossible(payment, day);
        List<Presence> onDay = possible.stream()
                .filter(one -> one.location().day().equals(day))
                .toList();
        if (onDay.isEmpty() && payment.original().isPresent() && !possible.isEmpty()) {
            Site area =
                    possible.stream().map(Presence::site).reduce(Site::widenTo).orElseThrow();
            Site latest = possible.getFirst().site();
            boolean isOneCountry = !area.equals(Site.UNKNOWN);
            if (usesCurrency(latest, payment.original().get().currency())) {
                return Optional.of(new Location(
                        new Site((isOneCountry ? area : latest).locality()),
                        possible.getFirst().location().day()));
            }
        }
        String currency = payment.original().orElse(payment.price()).currency();
        return onDay.stream()
                .max(Comparator.<Presence, Boolean>comparing(one -> usesCurrency(one.site(), currency))
                        .thenComparingLong(Presence::millisInTown))
                .map(one -> new Location(new Site(one.site().locality()), day));
    }

    /** Lists where a payment may have been made, the latest day first. Countries with its original currency go before all. */
    private List<Presence> listPossible(BookedPayment payment, LocalDate day) {
        List<Presence> all = new ArrayList<>();
        for (int delay = 0; delay <= (payment.hasOnlyBookingDay() ? MAX_DELAY_DAYS : 0); delay++) {
            all.addAll(days.computeIfAbsent(day.minusDays(delay), this::readDay));
        }
        List<Presence> withCurrency = payment.original().stream()
                .flatMap(original -> all.stream().filter(one -> usesCurrency(one.site(), original.currency())))
                .toList();
        return withCurrency.isEmpty() ? all : withCurrency;
    }

    private List<Presence> readDay(LocalDate day) {
        Map<Site, Long> sites = new LinkedHashMap<>();
        timeline.listStays(day).forEach(stay -> sites.merge(stay.site(), stay.end() - stay.start(), Long::sum));
        if (sites.isEmpty()) {
            locate(timeline.findStart(day)).ifPresent(between -> sites.put(between.site(), 0L));
        }
        Map<String, Long> towns = new HashMap<>();
        sites.forEach((site, millis) -> towns.merge(site.locality().town(), millis, Long::sum));
        return sites.keySet().stream()
                .map(site -> new Presence(
                        new Location(site, day),
                        towns.getOrDefault(site.locality().town(), 0L)))
                .toList();
    }

    private List<String> listWords(String name) {
        return words.computeIfAbsent(name, MerchantNames::listWords);
    }

    /** Java knows only today's currencies, but the code of a former one begins with its country, as HRK does. */
    private static boolean usesCurrency(Site site, String currency) {
        String country = site.locality().countryCode();
        if (country.length() != 2) {
            return false;
        }
        try {
            Currency current = Currency.getInstance(Locale.of("", country));
            return currency.startsWith(country)
                    || (current != null && current.getCurrencyCode().equals(currency));
        } catch (IllegalArgumentException _) {
            return false; // The gazetteer has some regions without an ISO code.
        }
    }
}
