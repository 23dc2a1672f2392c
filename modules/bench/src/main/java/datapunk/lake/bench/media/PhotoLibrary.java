package datapunk.lake.bench.media;

import datapunk.lake.bench.large.MediaFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A zip of very many photos, spread evenly over the years of the sample. Each has its metadata but no picture. */
public final class PhotoLibrary {
    /** The first day with photos. */
    public static final LocalDate FIRST = LocalDate.of(2015, 1, 1);

    /** The number of days with photos. */
    public static final int DAYS = 4000;

    private PhotoLibrary() {}

    /** Writes this many photos. */
    public static void write(Path zip, int photos) throws IOException {
        write(zip, photos, FIRST, DAYS);
    }

    /** Writes this many photos of another period. */
    public static void write(Path zip, int photos, LocalDate firstDay, int days) throws IOException {
        long first = firstDay.toEpochDay() * 86_400;
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (int i = 0; i < photos; i++) {
                long second = first + i * (days * 86_400L) / photos;
                out.putNextEntry(new ZipEntry(
                        "Photos/" + LocalDate.ofEpochDay(second / 86_400).getYear() + "/IMG_" + i + ".jpg"));
                MediaFile.photo(second, 16).write(out);
            }
        }
    }
}
