package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.BookingMarkup;
import datapunk.lake.sample.everyday.files.BookingMarkup.Sale;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The paperwork of a home: the order behind each parcel, and contracts and warranties. */
final class Household {
    private static final int DAYS_IN_THE_POST = 3;

    private final Phrases phrases;
    private final Set<String> shops;

    Household(Phrases phrases) {
        this.phrases = phrases;
        this.shops = phrases.all("shop").stream().map(List::getFirst).collect(Collectors.toSet());
    }

    /** Returns a confirmation with markup and a payment for each mail in which a shop announces a parcel. */
    List<Thing> listOrders(List<Thing> things) {
        List<Thing> orders = new ArrayList<>();
        for (Thing thing : things) {
            if (thing instanceof Mail parcel && shops.contains(parcel.from())) {
                // The longest name is meant: "a pan without a lid", and not "a lid".
                phrases.all("thing").stream()
                        .filter(goods -> parcel.text()
                                .toLowerCase(Locale.ROOT)
                                .contains(goods.getFirst().toLowerCase(Locale.ROOT)))
                        .max(Comparator.comparingInt(goods -> goods.getFirst().length()))
                        .ifPresent(
                                goods -> orders.addAll(order(parcel, goods.getFirst(), new BigDecimal(goods.get(1)))));
            }
        }
        return orders;
    }

    private static List<Thing> order(Mail parcel, String goods, BigDecimal euros) {
        LocalDate delivered = LocalDate.ofInstant(Instant.ofEpochSecond(parcel.second()), LifeGenerator.ZONE);
        // No other mail comes this late, and a mail is known by its second.
        long second = Clocks.second(LifeGenerator.home(delivered), delivered.minusDays(DAYS_IN_THE_POST), 23.6)
                + parcel.second() % 600;
        var sale = new Sale(parcel.findSenderName(), TravelPurchases.createReference(parcel), euros);
        String text =
                "Thank you for ordering %s.\nOrder number: %s\nTotal: EUR %s".formatted(goods, sale.reference(), euros);
        String subject = "Your order " + sale.reference();
        return List.of(
                new Mail(second, parcel.from(), parcel.to(), subject, text, Correspondence.UPDATE, second),
                new Thing.Markup(second, BookingMarkup.describeOrder(sale, goods)),
                Thing.Payment.byCard(second - 30, sale.seller(), "Order " + sale.reference(), euros));
    }

    /** Returns the documents in Drive, each of which has a fixed age at the end of the period. */
    List<Thing> listDocuments(SamplePeriod period) {
        List<Thing> documents = new ArrayList<>();
        for (List<String> entry : phrases.all("documents")) {
            LocalDate date = period.lastDay().minusDays(Integer.parseInt(entry.get(1)));
            String text = phrases.all("document " + entry.getFirst()).stream()
                    .map(columns -> String.join("\t", columns).replace("<date>", TravelPlans.DAY.format(date)))
                    .collect(Collectors.joining("\n"));
            long second = Clocks.second(LifeGenerator.home(date), date, 12);
            documents.add(
                    new Thing.Paper(second, "Home/" + entry.getFirst() + ".pdf", text.replace("<break>", ""), false));
        }
        return documents;
    }
}
