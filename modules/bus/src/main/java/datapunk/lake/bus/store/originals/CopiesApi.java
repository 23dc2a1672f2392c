package datapunk.lake.bus.store.originals;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.InputState;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Calls of {@code store} about the lake's copies of files that were imported by path or URL. */
public final class CopiesApi {
    /** Makes held originals the uploads of an import, and applies earlier deletions to them. */
    public static final Call<RecordCopies, Done> RECORD = new Call<>("store.copies.record", Duration.ofMinutes(5));

    private CopiesApi() {}

    /**
     * What has become of some files of an import.
     *
     * @param notCopied the reason for each path that stays in place
     * @param unread the paths of which the import has read nothing, so that the lake does not need them
     */
    public record RecordCopies(
            Owner owner, UUID importId, List<CopiedFile> copied, Map<String, InputState> notCopied, Set<String> unread)
            implements BusMessage {
        public RecordCopies {
            copied = List.copyOf(copied);
            notCopied = Map.copyOf(notCopied);
            unread = Set.copyOf(unread);
        }
    }

    /**
     * A durable copy with the bytes that were imported.
     *
     * @param from the path or URL of the user's file
     * @param location the path or URL of the original
     * @param modified the time of the user's file in UTC milliseconds, or 0 if the lake already had its bytes
     */
    public record CopiedFile(String from, String location, long bytes, long modified) {}
}
