package datapunk.lake.sample;

import datapunk.lake.sample.everyday.Everyday;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.TravelMode;
import datapunk.lake.sample.phone.SamplingIntervals;
import datapunk.lake.sample.phone.Tracker;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the Takeout of the made-up person: eleven years as Records.json, Semantic Location History and settings, hikes
 * as GPX, the everyday life, and some files without any history. Every call writes the same bytes.
 */
public final class SampleTakeout {
    private static final String HISTORY = "Takeout/Location History (Timeline)/";

    /** The demo's calendar and bookings come from this much of the life after its end. */
    private static final Duration PLANNED_AHEAD = Duration.ofDays(300);

    private enum Edition {
        PLAIN,
        WITH_PICTURES,
        DEMO
    }

    private final ZipOutputStream zip;
    private final Edition edition;
    private final LocalDate firstDay;
    private final SamplePeriod period;
    private final List<Trip> hikes = new ArrayList<>();
    private final Everyday everyday;
    private SemanticMonth month = new SemanticMonth();
    private YearMonth monthOf;

    private SampleTakeout(ZipOutputStream zip, Edition edition, SamplePeriod period, LocalDate firstDay) {
        this.edition = edition;
        this.zip = zip;
        this.firstDay = firstDay;
        this.period = period;
        this.monthOf = YearMonth.from(firstDay);
        this.everyday = new Everyday(period);
    }

    /** Writes the fixed eleven years into a zip; an existing file is overwritten. A photo is only its sidecar. */
    public static void write(Path file) throws IOException {
        write(file, SamplePeriod.FIXED, Edition.PLAIN);
    }

    /** The same for the years from the first to the last. */
    public static void write(Path file, Year first, Year last) throws IOException {
        write(file, SamplePeriod.ofYears(first, last), Edition.PLAIN);
    }

    /** Writes a period with everything that the demo shows, such as PDFs and a picture for each photo. */
    public static void writeDemo(Path file, SamplePeriod period) throws IOException {
        write(file, period, Edition.DEMO);
    }

    private static void write(Path file, SamplePeriod period, Edition edition) throws IOException {
        try (var zip = openZip(file)) {
            new SampleTakeout(zip, edition, period, period.firstDay()).write(Optional.empty());
        }
    }

    private static ZipOutputStream openZip(Path file) throws IOException {
        var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
        zip.setLevel(Deflater.BEST_SPEED);
        return zip;
    }

    /** Writes the life from a day until its end, with pictures, as recorded by one phone at these intervals. */
    public static void writeSince(Path file, LocalDate firstDay, SamplingIntervals intervals) throws IOException {
        var years = SamplePeriod.ofYears(Year.from(firstDay), Year.of(LifeGenerator.LAST_YEAR));
        try (var zip = openZip(file)) {
            new SampleTakeout(zip, Edition.WITH_PICTURES, years, firstDay)
                    .write(Optional.of(new Tracker(intervals, 1)));
        }
    }

    private static List<SampleLife.Recorded> track(Tracker tracker, Episode episode) {
        List<SampleLife.Recorded> fixes = new ArrayList<>();
        tracker.follow(
                episode,
                fix -> fixes.add(new SampleLife.Recorded(
                        fix.copy(), Phone.at(fix.millis()).tag())));
        return fixes;
    }

    private void write(Optional<Tracker> tracker) throws IOException {
        put(
                "Takeout/archive_browser.html",
                OtherFiles.archiveBrowser(Year.from(firstDay), Year.from(period.lastDay())));
        begin(HISTORY + "Records.json");
        RecordsJsonWriter records = new RecordsJsonWriter(zip);
        tell(period, (episode, fixes, _) -> {
            for (SampleLife.Recorded recorded : tracker.isPresent() ? track(tracker.get(), episode) : fixes) {
                records.add(recorded.fix(), recorded.device());
            }
        });
        records.end();
        zip.closeEntry();
        put(HISTORY + "Settings.json", OtherFiles.settings());
        tell(
                edition == Edition.DEMO
                        ? new SamplePeriod(firstDay, period.end().plus(PLANNED_AHEAD))
                        : period,
                this::addToMonth);
        endMonth();
        for (Trip hike : hikes) {
            String name = "%s %s to %s.gpx"
                    .formatted(
                            SampleLife.dateOf(hike.start()),
                            hike.from().name(),
                            hike.to().name());
            put("Takeout/Drive/Tracks/" + name, OtherFiles.gpx(hike));
        }
        put("Takeout/Google Account/SubscriberInfo.html", OtherFiles.subscriber());
        put("Takeout/Discover/Follows.txt", "Hiking\nRailways\nMaps\n");
        switch (edition) {
            case PLAIN -> everyday.write(this::put);
            case WITH_PICTURES -> everyday.write(this::put, this::putBytes);
            case DEMO -> everyday.writeDemo(this::put, this::putBytes, PdfWriter::write);
        }
    }

    private void tell(SamplePeriod told, SampleLife.Listener listener) throws IOException {
        if (edition == Edition.DEMO) {
            SampleLife.tellDemo(told, listener);
            return;
        }
        SampleLife.tell(told, (episode, fixes, isRecorded) -> {
            if (!SampleLife.dateOf(episode.end()).isBefore(firstDay)) {
                listener.accept(episode, fixes, isRecorded);
            }
        });
    }

    private void addToMonth(Episode episode, List<SampleLife.Recorded> fixes, boolean isRecorded) throws IOException {
        everyday.add(episode);
        if (episode.end() > period.endSecond()) {
            return;
        }
        YearMonth of = YearMonth.from(SampleLife.dateOf(episode.start()));
        if (!of.equals(monthOf)) {
            endMonth();
            month = new SemanticMonth();
            monthOf = of;
        }
        if (!isRecorded) {
            return;
        }
        long phone = Phone.at(episode.start() * 1000).tag();
        List<SampleLife.Recorded> own =
                fixes.stream().filter(recorded -> recorded.device() == phone).toList();
        switch (episode) {
            case Stay stay -> month.add(stay, own, phone);
            case Trip trip -> {
                month.add(trip, own, phone);
                if (trip.mode() == TravelMode.HIKING) {
                    hikes.add(trip);
                }
            }
        }
    }

    private void endMonth() throws IOException {
        String name = monthOf.getYear() + "/" + monthOf.getYear() + "_" + monthOf.getMonth() + ".json";
        begin(HISTORY + "Semantic Location History/" + name);
        zip.write(month.end());
        zip.closeEntry();
    }

    private void put(String name, String text) throws IOException {
        putBytes(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private void putBytes(String name, byte[] bytes) throws IOException {
        begin(name);
        zip.write(bytes);
        zip.closeEntry();
    }

    private void begin(String name) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.ofInstant(period.end(), LifeGenerator.ZONE));
        zip.putNextEntry(entry);
    }
}
