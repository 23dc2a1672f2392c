package datapunk.lake.sample;

import datapunk.lake.sample.everyday.Everyday;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.TravelMode;
import datapunk.lake.sample.phone.SamplingIntervals;
import datapunk.lake.sample.phone.Tracker;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final LocalDateTime WRITTEN = LocalDateTime.of(LifeGenerator.LAST_YEAR + 1, 1, 4, 9, 30);
    private static final String HISTORY = "Takeout/Location History (Timeline)/";

    private final ZipOutputStream zip;
    private final LocalDate firstDay;
    private final Year first;
    private final Year last;
    private final List<Trip> hikes = new ArrayList<>();
    private final Everyday everyday;
    private SemanticMonth month = new SemanticMonth();
    private YearMonth monthOf;

    private SampleTakeout(ZipOutputStream zip, LocalDate firstDay, Year last) {
        this.zip = zip;
        this.firstDay = firstDay;
        this.first = Year.from(firstDay);
        this.last = last;
        this.monthOf = YearMonth.from(firstDay);
        this.everyday = new Everyday(first, last);
    }

    /** Writes all eleven years into a zip; an existing file is overwritten. */
    public static void write(Path file) throws IOException {
        write(file, Year.of(LifeGenerator.FIRST_YEAR), Year.of(LifeGenerator.LAST_YEAR));
    }

    /** Writes the years from the first to the last into a zip; an existing file is overwritten. */
    public static void write(Path file, Year first, Year last) throws IOException {
        write(file, first, last, false);
    }

    /** The same, perhaps with PDFs and a picture for each photo. Without pictures, a photo is only its sidecar. */
    public static void write(Path file, Year first, Year last, boolean withPictures) throws IOException {
        try (var out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
            write(out, first, last, withPictures);
        }
    }

    /** Writes all eleven years with their pictures, for the demo. */
    public static void writeWithPictures(Path file) throws IOException {
        write(file, Year.of(LifeGenerator.FIRST_YEAR), Year.of(LifeGenerator.LAST_YEAR), true);
    }

    static void write(OutputStream out, Year first, Year last, boolean withPictures) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        zip.setLevel(Deflater.BEST_SPEED);
        new SampleTakeout(zip, first.atDay(1), last).write(withPictures, Optional.empty());
        zip.finish();
    }

    /** Writes the life from a day until its end, with pictures, as recorded by one phone at these intervals. */
    public static void writeSince(Path file, LocalDate firstDay, SamplingIntervals intervals) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16))) {
            zip.setLevel(Deflater.BEST_SPEED);
            new SampleTakeout(zip, firstDay, Year.of(LifeGenerator.LAST_YEAR))
                    .write(true, Optional.of(new Tracker(intervals, 1)));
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

    private void write(boolean withPictures, Optional<Tracker> tracker) throws IOException {
        put("Takeout/archive_browser.html", OtherFiles.archiveBrowser(first, last));
        begin(HISTORY + "Records.json");
        RecordsJsonWriter records = new RecordsJsonWriter(zip);
        tell((episode, fixes, _) -> {
            for (SampleLife.Recorded recorded : tracker.isPresent() ? track(tracker.get(), episode) : fixes) {
                records.add(recorded.fix(), recorded.device());
            }
        });
        records.end();
        zip.closeEntry();
        put(HISTORY + "Settings.json", OtherFiles.settings());
        tell(this::addToMonth);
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
        everyday.write(
                this::put,
                withPictures ? Optional.of(this::putBytes) : Optional.empty(),
                tracker.isEmpty() ? Optional.of(PdfWriter::write) : Optional.empty());
    }

    private void tell(SampleLife.Listener listener) throws IOException {
        SampleLife.tell(first, last, (episode, fixes, isRecorded) -> {
            if (!SampleLife.dateOf(episode.end()).isBefore(firstDay)) {
                listener.accept(episode, fixes, isRecorded);
            }
        });
    }

    private void addToMonth(Episode episode, List<SampleLife.Recorded> fixes, boolean isRecorded) throws IOException {
        everyday.add(episode);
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
        entry.setTimeLocal(WRITTEN);
        zip.putNextEntry(entry);
    }
}
