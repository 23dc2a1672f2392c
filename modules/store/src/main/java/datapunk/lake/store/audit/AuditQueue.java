package datapunk.lake.store.audit;

import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi.Position;
import datapunk.lake.bus.store.audit.AuditEvent;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The entries that wait to be written. Failed sign-ins have their own limit, because anybody can cause them. */
final class AuditQueue {
    /** The number of waiting entries of one account, apart from failed sign-ins. */
    static final int MAX_PER_ACCOUNT = 1_000;

    /** Beyond this many waiting failures, further ones are counted without their address and browser. */
    static final int MAX_FAILURES = 50;

    private static final AuditEvent.Origin ANYWHERE = new AuditEvent.Origin(AuditEvent.Actor.UNKNOWN, "", "");

    /** An entry, and the number of identical events that it stands for. */
    record Waiting(Position position, AuditEvent event, int count) {}

    private final Map<AuditEvent, Waiting> failures = new LinkedHashMap<>();
    private final Map<Integer, List<Waiting>> others = new HashMap<>();
    private final InstantSource clock;
    private Instant latest = Instant.EPOCH;

    AuditQueue(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds an event that has just happened, unless the queue is full. */
    boolean add(AuditEvent event) {
        // Distinct times keep the entries in order. A clock that was set back is followed, because it was corrected.
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        boolean isTie = !now.isAfter(latest) && now.plusSeconds(1).isAfter(latest);
        latest = isTie ? latest.plus(1, ChronoUnit.MICROS) : now;
        return add(new Waiting(new Position(latest, UUID.randomUUID()), event, 1));
    }

    /** Adds an entry, unless the queue is full. */
    boolean add(Waiting entry) {
        AuditEvent event = entry.event();
        if (event.action() != AuditAction.SIGN_IN_FAILED) {
            List<Waiting> ofAccount = others.computeIfAbsent(event.log().shard(), _ -> new ArrayList<>());
            return ofAccount.size() < MAX_PER_ACCOUNT && ofAccount.add(entry);
        }
        AuditEvent key = failures.size() < MAX_FAILURES || failures.containsKey(event)
                ? event
                : new AuditEvent(event.log(), event.action(), ANYWHERE, event.subject(), event.member());
        failures.merge(
                key,
                new Waiting(entry.position(), key, entry.count()),
                (first, next) -> new Waiting(first.position(), key, first.count() + next.count()));
        return true;
    }

    /** Removes and returns all entries. */
    List<Waiting> takeAll() {
        var all = new ArrayList<Waiting>();
        others.values().forEach(all::addAll);
        all.addAll(failures.values());
        others.clear();
        failures.clear();
        return all;
    }
}
