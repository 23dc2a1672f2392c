package datapunk.lake.app.run;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.SamplePeriod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The sample Takeout archive in the data folder, generated on first use. */
public final class SampleFile {
    private final Path path;
    private final Supplier<SamplePeriod> period;

    /** The sample of this data folder, which ends at the moment when it is generated. */
    public SampleFile(Path data) {
        this(data, () -> SamplePeriod.until(Instant.now()));
    }

    /** The same with a fixed period. */
    public SampleFile(Path data, SamplePeriod period) {
        this(data, () -> period);
    }

    private SampleFile(Path data, Supplier<SamplePeriod> period) {
        this.path = data.resolve("sample/eleven-years.zip");
        this.period = period;
    }

    /** Returns the archive if it has been generated. It is never generated again, because imports refer to it. */
    public Optional<Path> findExisting() {
        return Optional.of(path).filter(Files::exists);
    }

    /** Starts generating the archive, so that {@link #get} has less to wait for. */
    public void generateInBackground() {
        Thread.ofPlatform().name("sample").daemon().start(() -> {
            try {
                get();
            } catch (FaultException _) {
                // The next call of get tries again, and reports the error.
            }
        });
    }

    /** Returns the path of the archive. Generating it takes several seconds. */
    public synchronized Path get() {
        try {
            if (!Files.exists(path)) {
                write();
            }
            return path;
        } catch (IOException | UncheckedIOException e) {
            String code = String.valueOf(e.getMessage()).contains("No space left") ? "disk-full" : "sample-failed";
            throw Fault.outside(code, "Cannot write the sample data to " + path + ": " + e.getMessage())
                    .exception();
        }
    }

    private void write() throws IOException {
        Path partial = Files.createTempFile(Files.createDirectories(path.getParent()), "sample", ".new");
        partial.toFile().deleteOnExit();
        try {
            SampleTakeout.writeDemo(partial, period.get());
            Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
