package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.WholeDays;
import datapunk.lake.sample.life.Detours;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Appointments that were kept or lie ahead, birthdays, and twice a year the intention to climb every week. */
final class Agenda implements Habit {
    private static final double WRITTEN_DOWN = 0.3;
    private static final int WEEKS_OF_CLIMBING = 12;
    private static final int DAYS_AHEAD = 42;
    private static final int CHECK_UP_DAYS_AHEAD = 190;

    private final Phrases phrases;
    private final SamplePeriod period;

    Agenda(Phrases phrases, SamplePeriod period) {
        this.period = period;
        this.phrases = phrases;
    }

    /** The birthdays of everybody, which come back every year from this day on. */
    void addBirthdays(LocalDate from, Consumer<Thing> things) {
        for (List<String> birthday : phrases.all("birthday")) {
            LocalDate born = LocalDate.parse(birthday.get(1));
            LocalDate first = born.withYear(from.getYear());
            if (first.isBefore(from)) {
                first = first.plusYears(1);
            }
            String title = birthday.getFirst() + "'s birthday";
            things.accept(new WholeDays(first, first.plusDays(1), title, "Born in " + born.getYear(), "FREQ=YEARLY"));
        }
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        for (Stay stay : day.stays()) {
            String place = stay.address().name();
            boolean isCheckUp = stay.address().equals(Detours.DENTIST);
            long daysAhead = ChronoUnit.DAYS.between(period.lastDay(), day.date());
            if (daysAhead > (isCheckUp ? CHECK_UP_DAYS_AHEAD : DAYS_AHEAD)) {
                continue;
            }
            if (random.chance(WRITTEN_DOWN) || isCheckUp || stay.start() >= period.endSecond()) {
                phrases.any("event " + place, new Occasion(day.date(), random))
                        .ifPresent(parts -> things.accept(appointment(stay, parts, "")));
            }
            int month = day.date().getMonthValue();
            if (place.equals("Climbing hall") && (month == 1 || month == 9)) {
                String season =
                        (month == 1 ? "January " : "September ") + day.date().getYear();
                phrases.once("climbing", new Occasion(day.date(), random, Map.of("season", season)))
                        .ifPresent(parts ->
                                things.accept(appointment(stay, parts, "FREQ=WEEKLY;COUNT=" + WEEKS_OF_CLIMBING)));
            }
        }
    }

    private static Appointment appointment(Stay stay, List<String> parts, String rule) {
        long start = Clocks.quarter(stay.start());
        long end = Math.max(start + 1800, Clocks.quarter(stay.end()));
        return new Appointment(
                start, end, parts.getFirst(), parts.get(1), stay.address().name(), rule);
    }
}
