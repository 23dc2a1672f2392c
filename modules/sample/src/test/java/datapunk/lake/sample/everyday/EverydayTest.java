package datapunk.lake.sample.everyday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.sample.everyday.files.BodyPoint;
import datapunk.lake.sample.everyday.files.Conversation;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.everyday.files.Thing.Steps;
import datapunk.lake.sample.everyday.files.Thing.Workout;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.Route;
import datapunk.lake.sample.life.SamplePeriod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** The everyday life fits the life that it belongs to, in all eleven years. */
class EverydayTest {
    private static final Year FIRST = Year.of(LifeGenerator.FIRST_YEAR);
    private static final Year LAST = Year.of(LifeGenerator.LAST_YEAR);
    private static final Pattern RIDE = Pattern.compile("(.+ \\d{4}, \\d\\d:\\d\\d) .+?: (.+) to (.+), arrives .*");
    private static final Pattern BED = Pattern.compile("(.+), (\\d.+ \\d{4}) to (\\d.+ \\d{4})");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm", Locale.ENGLISH);

    private static final TreeMap<Long, Episode> LIFE = life();
    private static final Everyday EVERYDAY = lived();
    private static final List<Thing> THINGS = EVERYDAY.end();

    private static TreeMap<Long, Episode> life() {
        LifeGenerator life = new LifeGenerator(FIRST.atDay(1), 7);
        long end = LAST.plusYears(1).atDay(1).atStartOfDay(ZoneOffset.UTC).toEpochSecond();
        TreeMap<Long, Episode> episodes = new TreeMap<>();
        for (Episode episode = life.next(); episode.start() < end; episode = life.next()) {
            episodes.put(episode.start(), episode);
        }
        return episodes;
    }

    private static Everyday lived() {
        Everyday everyday = new Everyday(SamplePeriod.FIXED);
        LIFE.values().forEach(everyday::add);
        return everyday;
    }

    private static <T extends Thing> List<T> all(Class<T> kind) {
        return THINGS.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static Episode at(long second) {
        return LIFE.floorEntry(second).getValue();
    }

    private static LocalDate date(long second) {
        return Instant.ofEpochSecond(second).atZone(LifeGenerator.ZONE).toLocalDate();
    }

    @Test
    void photosLieWhereThePersonWasAtThatTime() {
        for (Photo photo : all(Photo.class)) {
            Address there = new Address("", photo.lat(), photo.lon());
            switch (at(photo.second())) {
                case Stay stay ->
                    assertTrue(stay.address().metresTo(there) <= stay.address().radius() + 1, stay + "");
                case Trip trip -> {
                    Route.Traveller traveller = trip.route().traveller();
                    double share = (double) (photo.second() - trip.start()) / (trip.end() - trip.start());
                    traveller.goTo(trip.route().length() * share);
                    assertTrue(there.metresTo(new Address("", traveller.lat(), traveller.lon())) < 1, trip + "");
                }
            }
        }
    }

    @Test
    void aDayHasTwoToTwentyFivePhotosOrNone() {
        Map<LocalDate, Long> days = all(Photo.class).stream()
                .collect(Collectors.groupingBy(
                        photo -> Clocks.at(new Address("", photo.lat(), photo.lon()), photo.second())
                                .toLocalDate(),
                        Collectors.counting()));
        days.forEach((day, photos) -> assertTrue(photos >= 2 && photos <= 25, () -> day + ": " + photos));
        assertTrue(days.size() > 200 && days.size() < 800, days.size() + " days");
    }

    @Test
    void noTextStandsUnderTwoPhotos() {
        Set<String> texts = new HashSet<>();
        for (Photo photo : all(Photo.class)) {
            assertTrue(photo.description().isEmpty() || texts.add(photo.description()), photo.description());
        }
    }

    @Test
    void noMailConfirmsARideThatDidNotHappen() {
        int rides = 0;
        for (Matcher ride : linesOfTravel(RIDE)) {
            assertTrue(
                    LIFE.values().stream()
                            .anyMatch(episode -> episode instanceof Trip trip
                                    && trip.from().name().equals(ride.group(2))
                                    && trip.to().name().equals(ride.group(3))
                                    && MINUTE.format(Clocks.at(trip.from(), trip.start() / 300 * 300))
                                            .equals(ride.group(1))),
                    ride.group());
            rides++;
        }
        assertTrue(rides > 80, rides + " rides");
    }

    @Test
    void noMailConfirmsABedInWhichNobodySlept() {
        int beds = 0;
        for (Matcher bed : linesOfTravel(BED)) {
            LocalDate from = LocalDate.parse(bed.group(2), DAY);
            LocalDate until = LocalDate.parse(bed.group(3), DAY);
            for (LocalDate night = from; night.isBefore(until); night = night.plusDays(1)) {
                assertTrue(sleeps(bed.group(1), night), night + " " + bed.group());
            }
            beds++;
        }
        assertTrue(beds > 12, beds + " beds");
    }

    private static boolean sleeps(String bed, LocalDate night) {
        long evening = night.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
        return LIFE.subMap(evening - 2 * 86_400, evening + 2 * 86_400).values().stream()
                .anyMatch(episode -> episode instanceof Stay stay
                        && stay.address().name().equals(bed)
                        && stay.start() <= Clocks.second(stay.address(), night, 27)
                        && stay.end() > Clocks.second(stay.address(), night, 27));
    }

    private static List<Matcher> linesOfTravel(Pattern pattern) {
        return all(Mail.class).stream()
                .filter(mail -> mail.labels().equals(TravelPlans.TRAVEL))
                .flatMap(mail -> mail.text().lines())
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .toList();
    }

    @Test
    void parcelsAreHandedOverWhenSomebodyIsAtHome() {
        for (Mail mail : all(Mail.class)) {
            boolean isAtHome = at(mail.second()) instanceof Stay stay
                    && stay.address()
                            .equals(LifeGenerator.home(
                                    Clocks.at(stay.address(), mail.second()).toLocalDate()));
            assertTrue(isAtHome || !mail.text().contains("Thank you for the wave"), mail.toString());
            assertTrue(!isAtHome || !mail.text().contains("You were out"), mail.toString());
        }
    }

    @Test
    void everyConversationHasMessagesAndLocationsAreSharedWhereThePersonIs() {
        List<Thing.Chat> chats = all(Thing.Chat.class);
        assertEquals(
                Set.of(Conversation.values()),
                chats.stream().map(Thing.Chat::conversation).collect(Collectors.toSet()));
        for (Thing.Chat chat : chats) {
            if (chat.type() == Thing.Chat.Type.LOCATION || chat.type() == Thing.Chat.Type.PHOTO) {
                assertTrue(
                        at(chat.second()) instanceof Stay stay && stay.address().equals(chat.place()), chat.toString());
            }
        }
    }

    @Test
    void somethingHappensOnEveryDay() {
        Set<LocalDate> days = new HashSet<>();
        for (Thing thing : THINGS) {
            if (!(thing instanceof Steps)) {
                days.add(date(thing.second()));
            }
        }
        long all = LAST.atDay(LAST.length()).toEpochDay() - FIRST.atDay(1).toEpochDay();
        assertTrue(days.size() > all - 10, days.size() + " of " + all + " days");
    }

    @Test
    void theWeeklyTrainingHasAtMostThreeWorkoutsAndSomeOfThemWithoutThePhone() {
        Map<String, Integer> weeks = new TreeMap<>();
        int withoutPhone = 0;
        List<Workout> training =
                all(Workout.class).stream().filter(one -> !isPlanned(one)).toList();
        for (Workout workout : training) {
            LocalDate date = date(workout.second());
            weeks.merge(
                    date.get(IsoFields.WEEK_BASED_YEAR) + "-" + date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR),
                    1,
                    Integer::sum);
            Episode phone = at(workout.second());
            if (phone instanceof Stay stay) {
                assertTrue(stay.address().equals(LifeGenerator.home(date))
                        && workout.trip().end() < stay.end());
                withoutPhone++;
            } else {
                assertEquals(workout.trip(), phone);
            }
        }
        weeks.forEach((week, workouts) -> assertTrue(workouts <= 3, () -> week + ": " + workouts));
        assertTrue(withoutPhone > 20 && withoutPhone < training.size() / 2, withoutPhone + "");
    }

    private static boolean isPlanned(Workout workout) {
        LocalDate date = date(workout.second());
        return !date.isBefore(SamplePeriod.FIXED.findStartOfLastMonths(RunningPlan.MONTHS))
                && Set.of(DayOfWeek.TUESDAY, DayOfWeek.SATURDAY).contains(date.getDayOfWeek());
    }

    @Test
    void plannedRunsDifferAndStartWhileThePhoneIsAtHome() {
        List<Workout> runs =
                all(Workout.class).stream().filter(EverydayTest::isPlanned).toList();
        for (Workout run : runs) {
            assertTrue(at(run.second()) instanceof Stay stay && run.trip().end() < stay.end());
        }
        var kilometres = runs.stream().map(run -> Math.round(run.trip().route().length() / 1000));
        assertTrue(kilometres.distinct().count() >= 6);
    }

    private static List<BodyPoint> measured(BodyPoint.Type type) {
        return EVERYDAY.bodyPoints().stream()
                .filter(point -> point.type() == type)
                .toList();
    }

    @Test
    void sleepPhasesNeverOverlapAndLieWithinStays() {
        long before = 0;
        Set<Double> phases = new HashSet<>();
        for (BodyPoint phase : measured(BodyPoint.Type.SLEEP)) {
            assertTrue(phase.start() >= before && at(phase.start()) instanceof Stay stay && phase.end() <= stay.end());
            before = phase.end();
            phases.add(phase.value());
        }
        assertEquals(5, phases.size());
    }

    @Test
    void dailyStepsCoverTheOtherYearsAndTheMeasurementsStayFew() {
        assertEquals(
                IntStream.range(FIRST.getValue(), LAST.getValue()).boxed().toList(),
                measured(BodyPoint.Type.STEPS).stream()
                        .map(steps -> date(steps.start()).getYear())
                        .distinct()
                        .toList());
        assertTrue(measured(BodyPoint.Type.WEIGHT).size() > 300);
        assertTrue(EVERYDAY.bodyPoints().size() < 16_000, EVERYDAY.bodyPoints().size() + " points");
    }

    @Test
    void quarterHoursAreCountedOnlyInTheLastYear() {
        assertTrue(
                all(Steps.class).stream().allMatch(steps -> date(steps.second()).getYear() == LAST.getValue()));
        assertTrue(all(Steps.class).size() > 2_000);
    }

    @Test
    void theSameLifeGivesTheSameFilesAndTheyAreSmall() throws IOException {
        assertTrue(THINGS.size() <= 15_000, THINGS.size() + " things");
        List<String> texts = new ArrayList<>();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            lived().write((name, text) -> {
                texts.add(name + text);
                zip.putNextEntry(new ZipEntry(name));
                zip.write(text.getBytes(StandardCharsets.UTF_8));
            });
        }
        assertTrue(bytes.size() < 2_200_000, bytes.size() + " bytes");
        List<String> again = new ArrayList<>();
        lived().write((name, text) -> again.add(name + text));
        assertEquals(texts, again);
    }
}
