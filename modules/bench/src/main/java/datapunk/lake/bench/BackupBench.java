package datapunk.lake.bench;

import datapunk.lake.bench.mail.MailCopies;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.FileTree;
import datapunk.lake.testkit.MailCorpus;
import java.awt.image.BufferedImage;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times encrypted backups beside restic's, on the same files and to the same disk. */
@Command(
        name = "backup",
        description =
                "Back up photos in a folder and a mailbox, then again, and verify that, beside restic. Also time the copy of an import.",
        mixinStandardHelpOptions = true)
final class BackupBench extends ServerBench {
    private static final int PHOTO_BYTES = 3_000_000;
    private static final int ZIPPED_PHOTOS = 300;

    @Option(names = "--megabytes", defaultValue = "5000", description = "Size of all files (${DEFAULT-VALUE}).")
    private int megabytes;

    @Option(names = "--copies", defaultValue = "5", description = "Copies of the 4,150 emails (${DEFAULT-VALUE}).")
    private int copies;

    @Option(names = "--runs", defaultValue = "3", description = "Runs, of which the median counts (${DEFAULT-VALUE}).")
    private int runs;

    /** The seconds of one program's first backup, of its second, and of a verification. */
    private record Run(double first, double again, double verify) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--megabytes", megabytes, 200, 1_000_000);
        check("--copies", copies, 1, 100);
        check("--runs", runs, 1, 20);
        List<String> corpus = MailCorpus.loadAll(Path.of(System.getProperty("lake.corpus", "target/mail-corpus")));
        MailCopies emails = MailCopies.write(corpus, copies, folder);
        int photos = (int) ((megabytes * 1_000_000L - Files.size(emails.mbox())) / PHOTO_BYTES);
        List<Path> inputs = List.of(writePhotos(folder.resolve("photos"), photos), emails.mbox());
        putAny("photos", photos);
        putAny("emails", emails.count());
        measureCopying(folder, postgres, inputs);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            lake.awaitEnd(lake.importFiles(inputs));
            lake.awaitDerived(lake.key());
        }
        settings.put("LAKE_DATA", folder.resolve("data").toString());
        settings.put("LAKE_DATABASE_URL", postgres.url());
        settings.put("RESTIC_PASSWORD", UUID.randomUUID().toString());
        settings.put("RESTIC_CACHE_DIR", folder.resolve("restic-cache").toString());

        List<Run> own = new ArrayList<>();
        List<Run> restic = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            own.add(runLake(folder.resolve("backups-" + run), photos));
            restic.add(runRestic(folder.resolve("restic-" + run), inputs));
        }
        put("plain_copy_s", timePlainCopy(folder.resolve("copy"), inputs));
        put("first_s", median(own, Run::first));
        put("restic_first_s", median(restic, Run::first));
        put("first_ratio", median(own, Run::first) / median(restic, Run::first));
        put("again_s", median(own, Run::again));
        put("restic_again_s", median(restic, Run::again));
        put("again_ratio", median(own, Run::again) / median(own, Run::first));
        put("verify_s", median(own, Run::verify));
        put("restic_verify_s", median(restic, Run::verify));
    }

    /** Times the import of a zip until its records are there, with a copy of it and without one. */
    private void measureCopying(Path folder, PrivatePostgres postgres, List<Path> inputs)
            throws IOException, InterruptedException {
        Path zip = folder.resolve("takeout.zip");
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)));
                Stream<Path> photos = Files.list(inputs.getFirst())) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : Stream.concat(photos.limit(ZIPPED_PHOTOS), Stream.of(inputs.getLast()))
                    .toList()) {
                out.putNextEntry(new ZipEntry(file.getFileName().toString()));
                Files.copy(file, out);
            }
        }
        List<Double> kept = new ArrayList<>();
        List<Double> declined = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            declined.add(timeImport(folder, postgres, zip, false));
            kept.add(timeImport(folder, postgres, zip, true));
        }
        Files.delete(zip);
        put("import_kept_s", median(kept, seconds -> seconds));
        put("import_declined_s", median(declined, seconds -> seconds));
        put("import_ratio", median(kept, seconds -> seconds) / median(declined, seconds -> seconds));
    }

    private double timeImport(Path folder, PrivatePostgres postgres, Path zip, boolean isKept)
            throws IOException, InterruptedException {
        Path home = Files.createDirectory(folder.resolve("importing"));
        settings.put("LAKE_SEARCH_MEANING", "false");
        settings.put("LAKE_ORIGINALS_KEEP", Boolean.toString(isKept));
        try (var lake = startEmpty(home, postgres, "importing", "", List.of())) {
            sync();
            return Cpu.of(postgres.pid(), lake.pid(), () -> lake.awaitEnd(lake.importFile(zip)))
                    .wall();
        } finally {
            settings.remove("LAKE_ORIGINALS_KEEP");
            FileTree.delete(home);
        }
    }

    /** Each is a small picture followed by random bytes, which neither program can compress or find twice. */
    static Path writePhotos(Path folder, int count) throws IOException {
        var picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(64, 48, BufferedImage.TYPE_INT_RGB), "jpeg", picture);
        var random = new SplittableRandom(1);
        byte[] photo = new byte[PHOTO_BYTES];
        Files.createDirectories(folder);
        for (int number = 0; number < count; number++) {
            random.nextBytes(photo);
            System.arraycopy(picture.toByteArray(), 0, photo, 0, picture.size());
            Files.write(folder.resolve("DSC_" + number + ".jpg"), photo);
        }
        return folder;
    }

    private Run runLake(Path target, int photos) throws IOException, InterruptedException {
        String lake = System.getProperty("lake.launcher", "./lake");
        List<String> backup = List.of(lake, "backup", target.toString());
        var run = new Run(time(backup), time(backup), time(List.of(lake, "backup", "--verify", target.toString())));
        try (Stream<Path> stored = Files.walk(target.resolve("originals"))) {
            if (stored.filter(Files::isRegularFile).count() <= photos) {
                throw new IOException("The backup does not have all " + photos + " photos and the mailbox.");
            }
        }
        FileTree.delete(target);
        return run;
    }

    private Run runRestic(Path target, List<Path> inputs) throws IOException, InterruptedException {
        String repository = "--repo=" + target;
        time(List.of("restic", repository, "init"));
        List<String> backup = Stream.concat(
                        Stream.of("restic", repository, "backup"),
                        inputs.stream().map(Path::toString))
                .toList();
        var run = new Run(time(backup), time(backup), time(List.of("restic", repository, "check", "--read-data")));
        FileTree.delete(target);
        return run;
    }

    /** What the disk alone needs for the files. */
    private double timePlainCopy(Path target, List<Path> inputs) throws IOException, InterruptedException {
        List<String> copy = new ArrayList<>(List.of("sh", "-c", "cp -R \"$@\" && sync", "sh"));
        inputs.forEach(input -> copy.add(input.toString()));
        copy.add(Files.createDirectory(target).toString());
        double seconds = time(copy);
        FileTree.delete(target);
        return seconds;
    }

    /** Lets the disk catch up with earlier writes. */
    private static void sync() throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor();
    }

    /** Runs a whole command. */
    private double time(List<String> command) throws IOException, InterruptedException {
        sync();
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(settings);
        long start = System.nanoTime();
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " failed: " + output);
        }
        return (double) (System.nanoTime() - start) / 1e9;
    }
}
