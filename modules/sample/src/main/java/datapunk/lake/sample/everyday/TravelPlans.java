package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Journey.Bed;
import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.BookingMarkup.Leg;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Search;
import datapunk.lake.sample.everyday.files.Thing.WholeDays;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** What comes before a journey: questions, tickets, a bed, a packed bag, and letters of who waits at the other end. */
final class TravelPlans {
    static final String TRAVEL = "Archived,Important,Opened,Category Updates,Travel";
    static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final int FLIGHT_NUMBERS = 900;
    private static final int WEEKEND = 3;
    private static final int NEXT_BOOKED_DAYS_AGO = 4;

    private final Phrases phrases;
    private final Correspondence mails;
    private final SamplePeriod period;
    private final TravelPurchases purchases;
    /** Whether a journey after the end has been booked. */
    private boolean hasNext;

    TravelPlans(Phrases phrases, Correspondence mails, SamplePeriod period, TravelPurchases purchases) {
        this.period = period;
        this.purchases = purchases;
        this.phrases = phrases;
        this.mails = mails;
    }

    /** Passes on what came before a journey and during it. */
    void make(Journey journey, SeededRandom random, Consumer<Thing> things) {
        Bed first = journey.beds().getFirst();
        LocalDate leaving = first.arrival();
        Address home = LifeGenerator.home(leaving);
        boolean isWeekend = first.nights() < WEEKEND;
        OptionalInt ahead = findDaysBefore(leaving, isWeekend ? random.between(16, 40) : random.between(40, 95));
        if (ahead.isEmpty()) {
            return;
        }
        int daysBefore = ahead.getAsInt();
        long booked = Clocks.second(home, leaving.minusDays(daysBefore), random.between(19.0, 22));

        Mail tickets = tickets(journey, booked, new Occasion(leaving, random));
        things.accept(tickets);
        purchases.addTicket(
                tickets,
                journey.rides().stream().map(TravelPlans::toLeg).toList(),
                journey.rides().stream()
                        .mapToDouble(ride -> ride.route().length())
                        .sum());
        for (Trip ride : journey.rides()) {
            things.accept(appointment(ride));
        }
        for (Bed bed : journey.beds()) {
            booked += random.between(300, 5400);
            bed(bed, booked, random, things);
        }
        questions(journey, home, daysBefore, random, things);
        phrases.any("pack " + first.address().name(), new Occasion(leaving, random))
                .ifPresent(parts -> things.accept(
                        Notebook.note(Clocks.second(home, leaving.minusDays(1), random.between(18.5, 22)), parts)));
        if (isMajas(first)) {
            letters(journey, home, random, things);
        }
    }

    /** Returns how many days ahead a journey was booked, if it was by the end. The next one always is. */
    private OptionalInt findDaysBefore(LocalDate leaving, int usual) {
        int untilLeaving = (int) ChronoUnit.DAYS.between(period.lastDay(), leaving);
        boolean isNext = untilLeaving > 0 && !hasNext;
        hasNext |= isNext;
        if (usual > untilLeaving + 1) {
            return OptionalInt.of(usual);
        }
        return isNext ? OptionalInt.of(untilLeaving + NEXT_BOOKED_DAYS_AGO) : OptionalInt.empty();
    }

    private static Leg toLeg(Trip ride) {
        return new Leg(
                ride.mode() == TravelMode.FLYING,
                number(ride),
                ride.from(),
                Clocks.at(ride.from(), departure(ride)),
                ride.to(),
                Clocks.at(ride.to(), arrival(ride)));
    }

    /** One mail with all flights or long train rides. */
    private Mail tickets(Journey journey, long booked, Occasion occasion) {
        Trip out = journey.rides().getFirst();
        boolean flying = out.mode() == TravelMode.FLYING;
        List<String> parts = new ArrayList<>();
        parts.add(phrases.any(flying ? "airline" : "railway", occasion)
                .orElseThrow()
                .getFirst());
        parts.add("Your tickets: %s to %s, %s"
                .formatted(out.from().name(), out.to().name(), DAY.format(Clocks.at(out.from(), out.start()))));
        for (Trip ride : journey.rides()) {
            ZonedDateTime leaves = Clocks.at(ride.from(), departure(ride));
            parts.add("%s, %s %s: %s to %s, arrives %s"
                    .formatted(
                            DAY.format(leaves),
                            TIME.format(leaves),
                            number(ride),
                            ride.from().name(),
                            ride.to().name(),
                            TIME.format(Clocks.at(ride.to(), arrival(ride)))));
        }
        if (flying) {
            parts.add("");
            parts.add(phrases.any("flight hint", occasion).orElseThrow().getFirst());
        }
        return mails.received(booked, parts, TRAVEL);
    }

    private static String number(Trip ride) {
        long number =
                Math.floorMod(SeededRandom.hash(ride.from().number(), ride.to().number()), FLIGHT_NUMBERS) + 100L;
        return (ride.mode() == TravelMode.FLYING ? "KT " : "Train ") + number;
    }

    /** Planes and trains leave every five minutes. */
    private static long departure(Trip ride) {
        return ride.start() / 300 * 300;
    }

    private static long arrival(Trip ride) {
        return (ride.end() + 299) / 300 * 300;
    }

    private static Appointment appointment(Trip ride) {
        return new Appointment(
                departure(ride),
                arrival(ride),
                "%s to %s"
                        .formatted(
                                ride.mode() == TravelMode.FLYING ? "Flight" : "Train",
                                ride.to().name()),
                number(ride),
                ride.from().name(),
                "");
    }

    private static boolean isMajas(Bed bed) {
        return bed.address().name().startsWith("Maja");
    }

    private void bed(Bed bed, long booked, SeededRandom random, Consumer<Thing> things) {
        Occasion occasion =
                new Occasion(bed.arrival(), random, Map.of("bed", bed.address().name()));
        String section = "hotel " + bed.address().name();
        (isMajas(bed) ? phrases.seldom(section, occasion) : phrases.any(section, occasion)).ifPresent(said -> {
            List<String> parts = new ArrayList<>(said);
            parts.add("%s, %s to %s"
                    .formatted(bed.address().name(), DAY.format(bed.arrival()), DAY.format(bed.departure())));
            Mail confirmation = mails.received(booked, parts, TRAVEL);
            things.accept(confirmation);
            if (!isMajas(bed)) {
                purchases.addBed(confirmation, bed);
            }
        });
        phrases.any("away", occasion)
                .ifPresent(parts -> things.accept(
                        new WholeDays(bed.arrival(), bed.departure().plusDays(1), parts.getFirst(), parts.get(1), "")));
    }

    /** First how to get there, before it is booked; then the rest. */
    private void questions(Journey journey, Address home, int daysBefore, SeededRandom random, Consumer<Thing> things) {
        Bed first = journey.beds().getFirst();
        String bed = first.address().name();
        boolean isWeekend = first.nights() < WEEKEND;
        Occasion occasion = new Occasion(first.arrival(), random);
        if (!isWeekend || random.chance(0.4)) {
            LocalDate date = first.arrival().minusDays(daysBefore + random.between(1, 6));
            ask(phrases.any("way to " + bed, occasion), home, date, random, things);
        }
        int questions = isWeekend ? random.between(0, 1) : random.between(4, 6);
        for (int i = 0; i < questions; i++) {
            LocalDate date = first.arrival().minusDays(random.between(1, daysBefore));
            ask(phrases.seldom("plan " + bed, occasion), home, date, random, things);
        }
    }

    private static void ask(
            Optional<List<String>> words, Address home, LocalDate date, SeededRandom random, Consumer<Thing> things) {
        long second = Clocks.second(home, date, random.between(18.0, 22.5));
        words.ifPresent(question -> things.accept(new Search(second, question.getFirst())));
    }

    /** Letters count the days until the visit; the answer comes after it. */
    private void letters(Journey journey, Address home, SeededRandom random, Consumer<Thing> things) {
        Bed bed = journey.beds().getFirst();
        for (int days : List.of(random.between(9, 16), random.between(2, 8))) {
            LocalDate date = bed.arrival().minusDays(days);
            phrases.seldom("letter from Copenhagen", new Occasion(date, random, Map.of("days", Clocks.number(days))))
                    .ifPresent(parts -> things.accept(mails.received(
                            Clocks.second(home, date, random.between(8.0, 22)), parts, Correspondence.PERSONAL)));
        }
        LocalDate after = bed.departure().plusDays(1);
        phrases.seldom("letter to Copenhagen", new Occasion(after, random)).ifPresent(parts -> {
            Mail letter = mails.received(Clocks.second(home, after, random.between(8.0, 9)), parts, "Sent");
            things.accept(new Mail(
                    letter.second(),
                    letter.to(),
                    letter.from(),
                    letter.subject(),
                    letter.text(),
                    letter.labels(),
                    letter.conversation()));
        });
    }
}
