package datapunk.lake.sample;

import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Detours;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.phone.PhoneFix;
import datapunk.lake.sample.phone.SamplingIntervals;
import datapunk.lake.sample.phone.Tracker;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The life of the made-up person and what their phones recorded of it: all that happened, and about 230 positions a
 * day. It has gaps, and for a year a second phone at home. The same years are the same at every call.
 */
public final class SampleLife {
    private static final long SEED = 52_090_512;
    private static final SamplingIntervals IN_A_DRAWER = new SamplingIntervals(2400, 2400);
    private static final int DRAWER_DAYS = 365;

    /** The phone was being repaired, and the history was paused. */
    private static final List<Gap> GAPS = List.of(
            new Gap(Instant.parse("2016-11-03T18:00:00Z"), Instant.parse("2016-11-16T12:00:00Z")),
            new Gap(Instant.parse("2019-02-01T20:00:00Z"), Instant.parse("2019-02-19T07:00:00Z")));

    /**
     * A position that a phone recorded.
     *
     * @param device the number of the phone
     */
    public record Recorded(PhoneFix fix, long device) {}

    /** Receives what happened, in order. */
    @FunctionalInterface
    public interface Listener {
        /**
         * An episode, and the positions recorded during it, in order.
         *
         * @param isRecorded whether the phones were on all the time
         */
        void accept(Episode episode, List<Recorded> fixes, boolean isRecorded) throws IOException;
    }

    private record Gap(Instant from, Instant to) {
        boolean overlaps(Episode episode) {
            return episode.start() < to.getEpochSecond() && episode.end() > from.getEpochSecond();
        }

        boolean covers(long millis) {
            return millis >= from.toEpochMilli() && millis < to.toEpochMilli();
        }
    }

    private final SamplePeriod period;
    private final Listener listener;
    private final Tracker pocket = new Tracker(SamplingIntervals.SPARSE, SEED + 1);
    private final Tracker drawer = new Tracker(IN_A_DRAWER, SEED + 2);

    private SampleLife(SamplePeriod period, Listener listener) {
        this.period = period;
        this.listener = listener;
    }

    /** Tells the life from the beginning of one year to the end of another. */
    public static void tell(Year first, Year last, Listener listener) throws IOException {
        tell(SamplePeriod.ofYears(first, last), listener);
    }

    /** Tells a period of the life. A trip may last beyond its end, but no position does. */
    public static void tell(SamplePeriod period, Listener listener) throws IOException {
        new SampleLife(period, listener).tell(List::of);
    }

    /** The same with the {@link Detours} of the demo. */
    public static void tellDemo(SamplePeriod period, Listener listener) throws IOException {
        new SampleLife(period, listener).tell(Detours::refine);
    }

    private void tell(Function<Episode, List<Episode>> refinement) throws IOException {
        long start = period.firstSecond();
        long end = period.endSecond();
        LifeGenerator life = new LifeGenerator(LocalDate.ofYearDay(LifeGenerator.FIRST_YEAR, 1), SEED);
        Episode episode = life.next();
        while (episode.start() < end) {
            for (Episode part : refinement.apply(episode)) {
                if (part.end() > start && part.start() < end) {
                    tell(part instanceof Stay stay ? between(stay, start, end) : part);
                }
            }
            episode = life.next();
        }
    }

    private static Stay between(Stay stay, long start, long end) {
        return new Stay(stay.address(), Math.max(start, stay.start()), Math.min(end, stay.end()));
    }

    private void tell(Episode episode) throws IOException {
        List<Recorded> fixes = new ArrayList<>();
        pocket.follow(
                episode,
                fix -> fixes.add(new Recorded(fix.copy(), Phone.at(fix.millis()).tag())));
        if (isPhoneInDrawer(episode.start())) {
            Address home = LifeGenerator.home(dateOf(episode.start()));
            Stay atHome = new Stay(home, episode.start(), episode.end());
            drawer.follow(atHome, fix -> fixes.add(new Recorded(fix.copy(), Phone.DRAWER.tag())));
            fixes.sort(Comparator.comparingLong(recorded -> recorded.fix().millis()));
        }
        fixes.removeIf(recorded -> recorded.fix().millis() >= period.endSecond() * 1000
                || GAPS.stream().anyMatch(gap -> gap.covers(recorded.fix().millis())));
        listener.accept(episode, fixes, GAPS.stream().noneMatch(gap -> gap.overlaps(episode)));
    }

    private static boolean isPhoneInDrawer(long second) {
        long days = (second - Phone.ALL.getLast().since().getEpochSecond()) / 86_400;
        return days >= 1 && days < DRAWER_DAYS;
    }

    static LocalDate dateOf(long second) {
        return Instant.ofEpochSecond(second).atZone(LifeGenerator.ZONE).toLocalDate();
    }
}
