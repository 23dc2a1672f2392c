package datapunk.lake.sample;

import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.phone.PhoneFix;
import datapunk.lake.sample.phone.SamplingIntervals;
import datapunk.lake.sample.phone.Tracker;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Consumer;

/**
 * A Records.json of 33 years until the end of 2025, with about 850 fixes a day and ten million together: the eleven
 * years of the made-up person three times, one after the other, with other days each time.
 */
public final class LongLife {
    private static final int TIMES = 3;

    private LongLife() {}

    /** Writes the file; the stream is left open. */
    public static void write(OutputStream out) throws IOException {
        write(
                LocalDate.ofYearDay(LifeGenerator.FIRST_YEAR, 1),
                LocalDate.ofYearDay(LifeGenerator.LAST_YEAR + 1, 1),
                out);
    }

    /** Writes the days from the first until before the last, each time as many days earlier as they are. */
    static void write(LocalDate first, LocalDate last, OutputStream out) throws IOException {
        long end = last.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
        long length = end - first.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
        var json = new RecordsJsonWriter(out);
        for (int before = TIMES - 1; before >= 0; before--) {
            long shift = before * length * 1000;
            follow(first, end, before, fix -> add(fix.earlier(shift), json));
        }
        json.end();
    }

    /** Writes the days from the first until before the last only once. Each seed gives other days. */
    public static void writeOnce(LocalDate first, LocalDate last, long seed, OutputStream out) throws IOException {
        var json = new RecordsJsonWriter(out);
        follow(first, last.atStartOfDay(ZoneOffset.UTC).toEpochSecond(), seed, fix -> add(fix, json));
        json.end();
    }

    private static void follow(LocalDate first, long end, long seed, Consumer<PhoneFix> fixes) {
        var life = new LifeGenerator(first, seed);
        var tracker = new Tracker(SamplingIntervals.FREQUENT, seed);
        for (Episode episode = life.next(); episode.start() < end; episode = life.next()) {
            tracker.follow(episode, fix -> {
                if (fix.millis() < end * 1000) {
                    fixes.accept(fix);
                }
            });
        }
    }

    private static void add(PhoneFix fix, RecordsJsonWriter json) {
        try {
            json.add(fix, RecordsFile.DEVICE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
