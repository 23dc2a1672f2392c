package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.BodyFiles;
import datapunk.lake.sample.everyday.files.BodyPoint;
import datapunk.lake.sample.everyday.files.DemoFiles;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.ThingFiles;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The everyday life of the made-up person. It follows where they really are, episode by episode, and writes what comes of
 * it as the files of a Takeout. The same life gives the same files.
 */
public final class Everyday {
    private static final long SEED = 19_940_314;

    private final Phrases phrases = new Phrases();
    private final Correspondence mails = new Correspondence(phrases);
    private final TravelPurchases purchases = new TravelPurchases();
    private final TravelPlans plans;
    private final Agenda agenda;
    private final Habit wallet = new Wallet(phrases);
    private final List<Habit> habits;
    private final Habit bedtime;
    private final Habit steps;
    private final Habit runningPlan;
    private final Habit chatter;
    private final Habit otherServices = new OtherServices(phrases);
    private final List<Thing> demoThings = new ArrayList<>();
    private final Wearable wearable;
    private final Days days = new Days(this::live);
    private final List<Episode> sinceHome = new ArrayList<>();
    private final List<Thing> things = new ArrayList<>();
    private final SamplePeriod period;

    /** The everyday life of a period. */
    public Everyday(SamplePeriod period) {
        this.period = period;
        agenda = new Agenda(phrases, period);
        plans = new TravelPlans(phrases, mails, period, purchases);
        habits = List.of(
                new Photographer(phrases),
                mails,
                new Notebook(phrases),
                agenda,
                new ScreenTime(phrases),
                new Training());
        bedtime = new Bedtime(phrases);
        steps = new StepCounter(period);
        runningPlan = new RunningPlan(period);
        chatter = new Chatter(phrases, period);
        wearable = new Wearable(period);
        agenda.addBirthdays(period.firstDay(), things::add);
    }

    /** Adds what happened next. What happens after the period leaves only appointments and bookings. */
    public void add(Episode episode) {
        days.add(episode);
        if (!(episode instanceof Stay stay) || !isAtHome(stay)) {
            sinceHome.add(episode);
            return;
        }
        Journey.of(sinceHome).ifPresent(journey -> plans.make(journey, random(episode.start()), things::add));
        sinceHome.clear();
    }

    private static boolean isAtHome(Stay stay) {
        return stay.address()
                        .equals(LifeGenerator.home(
                                Clocks.at(stay.address(), stay.start()).toLocalDate()))
                || stay.address()
                        .equals(LifeGenerator.home(
                                Clocks.at(stay.address(), stay.end()).toLocalDate()));
    }

    private void live(Day day) {
        int before = things.size();
        long number = day.date().toEpochDay() * (habits.size() + 2);
        if (day.date().isAfter(period.lastDay())) {
            agenda.follow(day, random(number), things::add);
            return;
        }
        for (Habit habit : habits) {
            habit.follow(day, random(number++), things::add);
        }
        if (things.size() == before) {
            bedtime.follow(day, random(number), things::add);
        }
        steps.follow(day, random(number + 1), things::add);
        // Negative numbers give these their own random streams.
        runningPlan.follow(day, random(-number), things::add);
        wearable.follow(day, random(-number - 1));
        chatter.follow(day, random(-number - 2), things::add);
        otherServices.follow(day, random(-number - 3), demoThings::add);
        wallet.follow(day, random(-number - 4), demoThings::add);
    }

    private static SeededRandom random(long number) {
        return new SeededRandom(SeededRandom.hash(SEED, number));
    }

    /** Ends the life and returns what happened, in order of time. */
    List<Thing> end() {
        days.end();
        return selectKnown(things);
    }

    /** The same with what only the demo has. */
    List<Thing> endDemo() {
        List<Thing> all = new ArrayList<>(end());
        var household = new Household(phrases);
        all.addAll(household.listOrders(all));
        all.addAll(household.listDocuments(period));
        all.addAll(purchases.list(period));
        all.addAll(demoThings);
        return selectKnown(all);
    }

    /** Returns what happened in the period, and what stands in the calendar after it, in order of time. */
    private List<Thing> selectKnown(List<Thing> all) {
        return all.stream()
                .filter(thing -> period.contains(thing.second())
                        || (thing.second() >= period.endSecond()
                                && (thing instanceof Thing.Appointment || thing instanceof Thing.WholeDays)))
                .sorted(Comparator.comparingLong(Thing::second))
                .toList();
    }

    /** What was measured until {@link #end}. */
    List<BodyPoint> bodyPoints() {
        return wearable.points().stream()
                .filter(point -> period.contains(point.end()))
                .toList();
    }

    /** Ends the life and writes its files. */
    public void write(ThingFiles.Files files) throws IOException {
        write(end(), Map.of(), files);
    }

    /** The same with the pictures of its photos. */
    public void write(ThingFiles.Files files, ThingFiles.Pictures pictures) throws IOException {
        List<Thing> all = end();
        write(all, Map.of(), files);
        ThingFiles.writePictures(all, pictures);
    }

    private void write(List<Thing> all, Map<Long, ThingFiles.Attachment> attachments, ThingFiles.Files files)
            throws IOException {
        ThingFiles.write(all, attachments, files);
        BodyFiles.write(bodyPoints(), files);
    }

    /** The same with payments, orders, PDFs and the other {@link DemoFiles}. */
    public void writeDemo(ThingFiles.Files files, ThingFiles.Pictures pictures, DemoFiles.Printer printer)
            throws IOException {
        List<Thing> all = endDemo();
        Map<Long, ThingFiles.Attachment> attachments = DemoFiles.writePapers(all, pictures, printer);
        DemoFiles.writeServices(all, files);
        DemoFiles.writeAlbums(all, files, pictures);
        DemoFiles.writeGeofences(files);
        write(all, attachments, files);
        ThingFiles.writePictures(all, pictures);
    }
}
