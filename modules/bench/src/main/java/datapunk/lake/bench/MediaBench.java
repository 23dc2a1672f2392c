package datapunk.lake.bench;

import datapunk.lake.bench.media.CameraRoll;
import datapunk.lake.bench.media.PhotoLibrary;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how fast thumbnails are made, and the latency of a large gallery. */
@Command(
        name = "media",
        description = "Make thumbnails and compare with vipsthumbnail, then measure a gallery of N photos.",
        mixinStandardHelpOptions = true)
final class MediaBench extends ServerBench {
    private static final int PAGE_SIZE = 200;
    private static final int WARM_UP = 1000;
    private static final int POLL_MILLIS = 50;
    private static final int RECOVERY_SECONDS = 120;

    /** Making the thumbnails of the large library would take hours, so each photo gets a copy of a real one. */
    private static final String FILL_THUMBNAILS = """
            insert into thumbnail (shard_key, item, image)
            select distinct on (f.item) f.shard_key, f.item, real.image
            from media_file f, (select image from thumbnail where image is not null limit 1) real
            on conflict (shard_key, item) do update set image = excluded.image, failure = null""";

    @Option(names = "--photos", defaultValue = "200000", description = "Photos in the gallery (${DEFAULT-VALUE}).")
    private int photos;

    @Option(names = "--files", defaultValue = "160", description = "12 MP files for thumbnails (${DEFAULT-VALUE}).")
    private int files;

    @Option(names = "--runs", defaultValue = "3", description = "Alternating runs after a warm-up (${DEFAULT-VALUE}).")
    private int runs;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        settings.put("LAKE_CACHE_WARMING", "false");
        var database = ReferenceTable.ofPoints(postgres);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            say("writing " + files + " photos of 12 megapixels");
            thumbnails(lake, database, CameraRoll.write(folder, files));
            say("importing the sample and " + photos + " photos");
            load(lake, database, folder);
            latencies(lake);
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
    }

    /** The lake's time runs from the end of the import, and includes locating, unzipping and storing. */
    private void thumbnails(LakeProcess lake, ReferenceTable database, CameraRoll roll)
            throws IOException, InterruptedException {
        List<Double> own = new ArrayList<>();
        List<Double> baseline = new ArrayList<>();
        int last = Math.max(1, runs);
        for (int run = 0; run <= last; run++) {
            baseline.add(files / roll.baselineSeconds());
            StartedImport started = lake.importFile(roll.zip());
            lake.awaitEnd(started);
            long start = System.nanoTime();
            awaitThumbnails(lake);
            own.add(files / ((System.nanoTime() - start) / 1e9));
            if (database.number("select count(image) from thumbnail") != files) {
                throw new IOException("not every photo has got a thumbnail");
            }
            say(String.format(
                    Locale.ROOT, "per second: lake %.1f, vipsthumbnail %.1f", own.getLast(), baseline.getLast()));
            if (run < last) {
                lake.undo(started.id());
                while (database.number("select count(*) from thumbnail") > 0) {
                    lake.pause(POLL_MILLIS);
                }
            }
        }
        own.removeFirst();
        baseline.removeFirst();
        put("file_mb", Files.size(roll.files().getFirst()) / 1e6);
        put("thumbnails_per_s", median(own, Double::doubleValue));
        put("vipsthumbnail_per_s", median(baseline, Double::doubleValue));
        put("thumbnail_ratio", median(own, Double::doubleValue) / median(baseline, Double::doubleValue));
    }

    private static JsonObject status(LakeProcess lake) throws IOException, InterruptedException {
        JsonObject status = lake.json("/api/media/status", lake.key());
        if (status.containsKey("problem")) {
            throw new IOException(status.getString("problem"));
        }
        return status;
    }

    /** Each status costs the lake several queries, so it is requested often only near the end. */
    private static void awaitThumbnails(LakeProcess lake) throws IOException, InterruptedException {
        for (JsonObject status = status(lake);
                status.getBoolean("locating") || status.getLong("thumbnailsPending") > 0;
                status = status(lake)) {
            lake.pause(Math.clamp(10 * status.getLong("thumbnailsPending"), POLL_MILLIS, 1000));
        }
    }

    /** On a slow disk, a lock outlasts the lake's statement timeout. The lake reports that until it has tried again. */
    private static void awaitRecovery(LakeProcess lake) throws IOException, InterruptedException {
        for (int second = 0; second < RECOVERY_SECONDS; second++) {
            JsonObject status = lake.json("/api/media/status", lake.key());
            if (!status.containsKey("problem") && status.getLong("thumbnailsPending") == 0) {
                break;
            }
            lake.pause(1000);
        }
    }

    private void load(LakeProcess lake, ReferenceTable database, Path folder) throws IOException, InterruptedException {
        Path sample = folder.resolve("sample.zip");
        Path library = folder.resolve("library.zip");
        SampleTakeout.write(sample);
        PhotoLibrary.write(library, photos);
        lake.awaitEnd(lake.importFile(sample));
        long start = System.nanoTime();
        StartedImport started = lake.importFile(library);
        if (lake.awaitEnd(started).getLong("stored") != photos) {
            throw new IOException("the photos were not imported: " + lake.ledger(started));
        }
        put("import_s", (System.nanoTime() - start) / 1e9);
        while (status(lake).getBoolean("locating")) {
            lake.pause(1000);
        }
        put("import_and_locate_s", (System.nanoTime() - start) / 1e9);
        // The lock keeps the lake from storing failures for the files without a picture meanwhile.
        database.run("begin; lock table thumbnail in exclusive mode; " + FILL_THUMBNAILS + "; commit");
        awaitRecovery(lake);
        awaitThumbnails(lake);
        new SearchClient(lake).awaitWords(photos);
        database.run("checkpoint");
        put("photos", lake.json("/api/photos/days", lake.key()).getLong("total"));
        put("thumbnail_kb", database.number("select avg(length(image))::int from thumbnail") / 1e3);
    }

    /** No page, day or thumbnail is requested twice, so none comes from the result cache. */
    private void latencies(LakeProcess lake) throws IOException, InterruptedException {
        int pageDays = (int) Math.min(PhotoLibrary.DAYS, 1 + 2L * PAGE_SIZE * PhotoLibrary.DAYS / photos);
        p95(lake, "gallery_page_ms", i -> "/api/photos?limit=" + PAGE_SIZE + "&skip=" + i % 50 + period(i, pageDays));
        p95(lake, "day_ms", i -> "/api/entries?zone=Europe/Amsterdam" + period(i, 1));
        List<String> ids = new ArrayList<>();
        for (int i = 0; ids.size() < 2 * WARM_UP && i < PhotoLibrary.DAYS; i++) {
            for (Object photo :
                    lake.json("/api/photos?limit=2" + period(i, 1), lake.key()).getJsonArray("photos")) {
                Optional.ofNullable(((JsonObject) photo).getJsonObject("file"))
                        .ifPresent(file -> ids.add(file.getString("id")));
            }
        }
        p95(lake, "cached_thumbnail_ms", i -> "/api/media/" + ids.get(i % ids.size()) + "/thumbnail");
    }

    /** The i-th period. They are scattered over all years. */
    private static String period(int i, int days) {
        LocalDate from = PhotoLibrary.FIRST.plusDays(i * 1237L % PhotoLibrary.DAYS);
        return "&from=" + from + "&to=" + from.plusDays(days);
    }

    private void p95(LakeProcess lake, String name, ReadLatency.NumberedPath path)
            throws IOException, InterruptedException {
        ReadLatency.p95(lake, result, ServerBench::say, name, path, WARM_UP);
    }
}
