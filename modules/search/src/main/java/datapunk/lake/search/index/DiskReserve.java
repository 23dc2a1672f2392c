package datapunk.lake.search.index;

import java.nio.file.Path;

/** The space that search leaves free in the data folder, where the database may need it to keep running. */
public record DiskReserve(Path folder) {
    /** Enough for one merge and some write-ahead log. */
    private static final long BYTES = 128L << 20;

    /** Whether more may be written. */
    public boolean hasRoom() {
        return folder.toFile().getUsableSpace() >= BYTES;
    }
}
