package datapunk.lake.bench.large;

import datapunk.lake.sample.TextTakeout;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** What a person may hand in, as large as the lake promises to import it. */
public enum LargeContent {
    /** 500,000 mails of Gmail. */
    MAILS {
        @Override
        public Written write(Path folder, double share) throws IOException {
            long mails = Math.round(500_000 * share);
            Path zip = zip(
                    folder,
                    Deflater.NO_COMPRESSION,
                    "Takeout/Mail/All mail Including Spam and Trash.mbox",
                    out -> MailArchive.write(mails, out));
            return new Written(List.of(zip), mails);
        }
    },
    /** A million visits to web pages with Chrome. */
    VISITS {
        @Override
        public Written write(Path folder, double share) throws IOException {
            long visits = Math.round(1_000_000 * share);
            Path zip = folder.resolve("takeout.zip");
            try (var out = new BufferedOutputStream(Files.newOutputStream(zip), BUFFER)) {
                TextTakeout.write(new TextTakeout.Size(visits, 0, false), out);
            }
            return new Written(List.of(zip), visits);
        }
    },
    /** Ten years of Apple Health, 4 GB of XML. */
    HEALTH {
        @Override
        public Written write(Path folder, double share) throws IOException {
            int days = (int) Math.ceil(3650 * share);
            Path zip = zip(
                    folder,
                    Deflater.BEST_SPEED,
                    "apple_health_export/export.xml",
                    out -> HealthExport.write(days, out));
            return new Written(List.of(zip), HealthExport.records(days));
        }
    },
    /** Two million points of a single day, as CSV. */
    DENSE {
        @Override
        public Written write(Path folder, double share) throws IOException {
            long points = Math.round(2_000_000 * share);
            Path zip = zip(folder, Deflater.BEST_SPEED, "day.csv", out -> writeDay(points, out));
            return new Written(List.of(zip), points);
        }
    },
    /** A Takeout of 20 GB, mostly photos and films. */
    ARCHIVE {
        @Override
        public Written write(Path folder, double share) throws IOException {
            return PhotoTakeout.write(folder, Math.round(20e9 * share));
        }
    };

    private static final int BUFFER = 1 << 20;
    /** 2025-12-21, in milliseconds. */
    private static final long WRITTEN = 1_766_275_200_000L;

    /** What was written. @param records number of records that are in the files */
    public record Written(List<Path> files, long records) {
        /** Bytes of everything in the archives, unpacked. */
        public long bytes() throws IOException {
            long bytes = 0;
            for (Path file : files) {
                try (var zip = new ZipFile(file.toFile())) {
                    bytes += zip.stream().mapToLong(ZipEntry::getSize).sum();
                }
            }
            return bytes;
        }
    }

    /** Writes files into a folder, the same each time. @param share of the full size */
    public abstract Written write(Path folder, double share) throws IOException;

    /** A drive around a circle of about 5 km, with evenly spread times. */
    private static void writeDay(long points, OutputStream out) throws IOException {
        var rows = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.US_ASCII));
        rows.write("time,lat,lon\n");
        for (long i = 0; i < points; i++) {
            double angle = 100.0 * i / points;
            rows.write(String.format(
                    Locale.ROOT,
                    "%s,%.7f,%.7f\n",
                    Instant.ofEpochMilli(WRITTEN + i * 86_400_000 / points),
                    52.5 + 0.05 * Math.sin(angle),
                    13.4 + 0.08 * Math.cos(angle)));
        }
        rows.flush();
    }

    /** Writes something. */
    private interface Content {
        void to(OutputStream out) throws IOException;
    }

    private static Path zip(Path folder, int level, String name, Content content) throws IOException {
        Path file = folder.resolve("export.zip");
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER))) {
            zip.setLevel(level);
            var entry = new ZipEntry(name);
            entry.setTime(WRITTEN);
            zip.putNextEntry(entry);
            content.to(zip);
            zip.closeEntry();
        }
        return file;
    }
}
