package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Journey.Bed;
import datapunk.lake.sample.everyday.files.BookingMarkup;
import datapunk.lake.sample.everyday.files.BookingMarkup.Leg;
import datapunk.lake.sample.everyday.files.BookingMarkup.Sale;
import datapunk.lake.sample.everyday.files.Conversation;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Markup;
import datapunk.lake.sample.everyday.files.Thing.Paper;
import datapunk.lake.sample.everyday.files.Thing.Payment;
import datapunk.lake.sample.life.SamplePeriod;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What belongs to a booked ticket or bed: the markup of its mail, a PDF and a payment, all with the same price. */
final class TravelPurchases {
    /** Only this many tickets and as many invoices are kept, because the demo has to read each PDF. */
    private static final int PAPERS = 6;

    private static final int EUROS_PER_LEG = 45;
    private static final int METRES_PER_EURO = 28_000;
    private static final double CHECK_OUT_HOUR = 8.5;

    private final List<Thing> records = new ArrayList<>();
    private final List<Paper> papers = new ArrayList<>();

    /** Adds the ticket that a mail confirms. It is paid at once. */
    void addTicket(Mail mail, List<Leg> legs, double metres) {
        long euros = (long) EUROS_PER_LEG * legs.size() + Math.round(metres / METRES_PER_EURO) + mail.second() % 30;
        var sale = new Sale(mail.findSenderName(), createReference(mail), BigDecimal.valueOf(euros));
        records.add(new Markup(mail.second(), BookingMarkup.describeTicket(sale, legs)));
        records.add(Payment.byCard(mail.second() - 60, sale.seller(), "Booking " + sale.reference(), sale.euros()));
        String text = String.join(
                "\n",
                mail.from(),
                "",
                "Ticket",
                "Booking reference\t" + sale.reference(),
                "Passenger\t" + Conversation.OWNER,
                "Seat\t" + (1 + mail.second() % 30) + "A",
                "",
                mail.text().replace(": ", "\n").replace(". ", ".\n"));
        papers.add(new Paper(mail.second(), "Ticket " + sale.reference() + ".pdf", text, true));
    }

    /** Adds the bed that a mail confirms. It is paid on the morning of the departure. */
    void addBed(Mail mail, Bed bed) {
        long rate = 60 + mail.second() % 50;
        var sale = new Sale(bed.address().name(), createReference(mail), BigDecimal.valueOf(bed.nights() * rate));
        long paid = Clocks.second(bed.address(), bed.departure(), CHECK_OUT_HOUR);
        records.add(new Markup(
                mail.second(), BookingMarkup.describeStay(sale, bed.address(), bed.arrival(), bed.departure())));
        records.add(Payment.byCard(paid, sale.seller(), "Booking " + sale.reference(), sale.euros()));
        String number = bed.departure().getYear() + "-" + (1000 + mail.second() % 9000);
        String text = String.join(
                "\n",
                sale.seller(),
                "",
                "Invoice\t" + number,
                "Booking reference\t" + sale.reference(),
                "Guest\t" + Conversation.OWNER,
                "Arrival\t" + TravelPlans.DAY.format(bed.arrival()),
                "Departure\t" + TravelPlans.DAY.format(bed.departure()),
                "",
                "Nights\t" + bed.nights() + " × EUR " + rate,
                "Total, paid by card\tEUR " + sale.euros());
        papers.add(new Paper(paid, "Travel/Invoice " + number + ".pdf", text, false));
    }

    /** Returns the number of the booking or order that a mail confirms. */
    static String createReference(Mail mail) {
        return Long.toString(mail.second(), Character.MAX_RADIX).toUpperCase(Locale.ROOT);
    }

    /** Lists the markup and payments, and the latest tickets and invoices of a period. */
    List<Thing> list(SamplePeriod period) {
        Stream<Paper> latest = Stream.of(true, false)
                .flatMap(attached -> papers.reversed().stream()
                        .filter(paper -> paper.isAttached() == attached && period.contains(paper.second()))
                        .limit(PAPERS));
        return Stream.concat(records.stream(), latest).toList();
    }
}
