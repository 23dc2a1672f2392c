package datapunk.lake.sample;

import datapunk.lake.sample.people.MadeUpLife;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * Writes Records.json files of any size for benchmarks: one person with one phone, about 900 fixes a day from 1991 on
 * (so that eleven million end before today), no two in the same second, about 333 bytes each. A longer file begins with
 * the records of a shorter one.
 */
public final class RecordsFile {
    static final long DEVICE = 1_230_272_130;

    private RecordsFile() {}

    /** Writes the first fixes; the stream is left open. */
    public static void write(long points, OutputStream out) throws IOException {
        write(0, points, out);
    }

    /**
     * Writes a newer export of the same size: nine of ten of its fixes are also in {@link #write}'s file, the last tenth
     * is new.
     */
    public static void writeWithOverlap(long points, OutputStream out) throws IOException {
        write(points / 10, points, out);
    }

    /** Writes what the devices of one person recorded; the stream is left open. */
    public static void write(MadeUpLife life, OutputStream out) throws IOException {
        RecordsJsonWriter json = new RecordsJsonWriter(out);
        life.record((fix, device) -> {
            try {
                json.add(fix, device);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        json.end();
    }

    private static void write(long skip, long points, OutputStream out) throws IOException {
        RecordsJsonWriter json = new RecordsJsonWriter(out);
        BenchmarkFixes.forEach(skip, points, fix -> json.add(fix, DEVICE));
        json.end();
    }
}
