package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.BodyFiles;
import datapunk.lake.sample.everyday.files.BodyPoint;
import datapunk.lake.sample.everyday.files.DemoFiles;
import datapunk.lake.sample.everyday.files.Paper;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.ThingFiles;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The everyday life of the made-up person. It follows where they really are, episode by episode, and writes what comes of
 * it as the files of a Takeout. The same life gives the same files.
 */
public final class Everyday {
    private static final long SEED = 19_940_314;

    private final Phrases phrases = new Phrases();
    private final Correspondence mails = new Correspondence(phrases);
    private final TravelPlans plans = new TravelPlans(phrases, mails);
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
        Agenda agenda = new Agenda(phrases);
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

    /** Adds what happened next. */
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
    }

    private static SeededRandom random(long number) {
        return new SeededRandom(SeededRandom.hash(SEED, number));
    }

    /** Ends the life and returns what happened, in order of time. */
    List<Thing> end() {
        days.end();
        return things.stream()
                .filter(thing -> period.contains(thing.second()))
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
        write(files, Optional.empty(), Optional.empty());
    }

    /** The same, perhaps with the pictures of its photos. Tickets, invoices and {@link DemoFiles} need both those and a printer. */
    public void write(ThingFiles.Files files, Optional<ThingFiles.Pictures> pictures, Optional<Paper.Printer> printer)
            throws IOException {
        List<Thing> all = end();
        Map<Long, ThingFiles.Attachment> attachments = new HashMap<>();
        if (pictures.isPresent() && printer.isPresent()) {
            for (Paper paper : plans.listPapers(period.firstSecond(), period.endSecond())) {
                byte[] pdf = paper.print(printer.get());
                if (paper.isAttached()) {
                    attachments.put(
                            paper.second(),
                            new ThingFiles.Attachment(
                                    paper.name(), Base64.getMimeEncoder().encodeToString(pdf)));
                } else {
                    pictures.get().put("Takeout/Drive/Travel/" + paper.name(), pdf);
                }
            }
            demoThings.removeIf(thing -> !period.contains(thing.second()));
            DemoFiles.writeServices(demoThings, files);
            DemoFiles.writeAlbums(all, files, pictures.get());
            DemoFiles.writeGeofences(files);
        }
        ThingFiles.write(all, attachments, files);
        BodyFiles.write(bodyPoints(), files);
        if (pictures.isPresent()) {
            ThingFiles.writePictures(all, pictures.get());
        }
    }
}
