package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Where backups are kept: a folder, or a prefix in a bucket. Both have the same layout. */
public interface BackupTarget {
    /**
     * A complete backup.
     *
     * @param location its path or URL
     */
    record Entry(String location, Manifest manifest) {
        /** The last part of its location. */
        public String name() {
            return location.substring(location.lastIndexOf('/') + 1);
        }
    }

    /** The path or URL. */
    String location();

    /** All complete backups, newest first. One whose manifest is damaged or of a newer format is left out. */
    List<Entry> entries() throws IOException;

    /** A cheap value that changes when {@link #entries} should be read again. */
    long revision() throws IOException;

    /** Whether the last backup is whole and holds the same data. */
    boolean lastHolds(LakeContents contents);

    /**
     * Why no backup can be written, if that is known without trying.
     *
     * @param data the lake's data folder
     */
    Optional<String> problem(Path data);

    /**
     * Writes a backup.
     *
     * @throws BackupException when that fails; then no backup appears
     */
    Entry write(BackedUpLake lake, Reason reason, Progress progress);

    /**
     * Deletes backups that the lake made by itself and that newer ones replace. Those that somebody asked for stay.
     *
     * @param nights how many nightly ones are kept, or 0 for all; the last one before an update is kept besides
     */
    void deleteOld(int nights) throws IOException;

    /**
     * Those that {@link #deleteOld} deletes.
     *
     * @param all newest first
     */
    static <T> List<T> surplus(List<T> all, Function<T, Manifest> manifest, int nights) {
        Function<Reason, Stream<T>> of =
                reason -> all.stream().filter(backup -> manifest.apply(backup).reason() == reason);
        var surplus = new ArrayList<>(
                of.apply(Reason.NIGHT).skip(nights == 0 ? all.size() : nights).toList());
        surplus.addAll(of.apply(Reason.UPDATE).skip(1).toList());
        return surplus;
    }
}
