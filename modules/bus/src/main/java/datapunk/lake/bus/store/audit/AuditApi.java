package datapunk.lake.bus.store.audit;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code store} about the audit log. */
public final class AuditApi {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Queues an entry and answers at once. It is written as soon as the database accepts it. */
    public static final Call<AuditEvent, Done> RECORD = new Call<>("store.audit.record", DEADLINE);

    /** Lists an account's entries, newest first, after trying to write those that this process has queued. */
    public static final Call<ListEntries, AuditEntries> LIST = new Call<>("store.audit.list", DEADLINE);

    private AuditApi() {}

    /** The place of an entry in its log. */
    public record Position(Instant time, UUID id) {}

    /**
     * A stored entry.
     *
     * @param count how often the event happened; the time is that of the first
     * @param memberName the present name of the event's member, unless that account has been deleted
     */
    public record AuditEntry(Position position, AuditEvent event, int count, Optional<String> memberName) {}

    /** Requests the entries that follow a position, which are older. */
    public record ListEntries(Owner owner, Optional<AuditAction.Category> category, Optional<Position> after, int limit)
            implements BusMessage {}

    /** One page of entries. */
    public record AuditEntries(List<AuditEntry> entries, boolean hasMore) implements BusMessage {
        public AuditEntries {
            entries = List.copyOf(entries);
        }
    }
}
