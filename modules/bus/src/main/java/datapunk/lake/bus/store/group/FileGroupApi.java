package datapunk.lake.bus.store.group;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Calls of {@code store} with which {@code ingest} commits small files in groups. */
public final class FileGroupApi {
    /** Reads which contents an account has parsed, and how far an import's report goes. */
    public static final Call<ListKnown, KnownContents> LIST_KNOWN =
            new Call<>("store.contents.list", Duration.ofMinutes(1));

    /**
     * Opens and commits whole contents in one transaction, with the same result as one by one. Repeating it is harmless.
     * If one of them has been parsed in the meantime, it writes nothing and fails with {@code content-known}.
     */
    public static final Call<FileGroup, Appended> COMMIT = new Call<>("store.files.commit", Duration.ofMinutes(10));

    private FileGroupApi() {}

    /** Asks for the known contents on behalf of an import. */
    public record ListKnown(Owner owner, UUID id) implements BusMessage {}

    /** A content that is new to the account, with all of its records in one chunk. */
    public record WholeFile(OpenFile open, Append chunk) {}

    /** Different contents of one import, in the order of its report. There is at least one. */
    public record FileGroup(Owner owner, UUID id, List<WholeFile> files) implements BusMessage {
        public FileGroup {
            files = List.copyOf(files);
        }

        /** Number of records, including rejects. */
        public long records() {
            return files.stream().mapToLong(file -> file.chunk().records()).sum();
        }
    }
}
