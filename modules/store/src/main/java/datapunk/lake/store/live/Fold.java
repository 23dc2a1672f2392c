package datapunk.lake.store.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.Delivery.RejectedMessage;
import datapunk.lake.model.Locality;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.Contribution;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.live.TailFormat.Packed;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.period.DeletedTimes;
import datapunk.lake.store.removal.traces.QuarantineEraser;
import datapunk.lake.store.write.ObservationWriter;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.logging.Logger;

/**
 * Moves rows of the tail into day blocks, journals and quarantine, within a transaction that holds the lock of the
 * journals. So each delivery is counted once, whenever a process dies. What cannot be folded goes back into the tail as
 * held, journal by journal, and hinders nothing else.
 */
final class Fold {
    private static final Logger LOG = Logger.getLogger(Fold.class.getName());

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final TransactionChange change;
    private final ObservationWriter writer;
    private final List<PendingFixes> pending = new ArrayList<>();
    private final Set<Locality> localities = new HashSet<>();
    private final Map<Long, Sender> senders = new TreeMap<>();
    private final SenderRoom senderRoom;
    private final FoldCrossings crossings;
    private boolean rejectedAny;
    private long firstHeld = Long.MAX_VALUE;

    Fold(Connection connection, int shard, TransactionChange change) {
        this.connection = connection;
        this.statements = new Statements(connection, Fold.class);
        this.shard = shard;
        this.change = change;
        this.senderRoom = new SenderRoom(statements, shard);
        this.crossings = new FoldCrossings(connection, shard);
        this.writer = new ObservationWriter(connection, shard, change.builder());
    }

    private record Sender(String device, String name) {}

    /** What a fold adds to a journal. @param deleted those of the rejected records whose time the person has deleted */
    private record Booked(long messages, Counts counts, long deleted) {}

    /** Folds the rows that a statement takes out of the tail. @param row the number that it needs */
    void run(String statement, long row) throws SQLException {
        Map<JournalKey, List<Packed>> journals = take(statement, row);
        if (journals.isEmpty()) {
            return;
        }
        Map<String, LatestNews> devices = devices(journals.keySet());
        senderRoom.read();
        DeletedTimes deleted = DeletedTimes.read(connection, shard);
        for (var journal : journals.entrySet()) {
            LatestNews news = devices.get(journal.getKey().device());
            if (news != null) { // else the person has forgotten the device, with all that it sent
                foldOrHold(journal.getKey(), journal.getValue(), news, deleted);
            }
        }
        if (firstHeld != Long.MAX_VALUE) {
            clearHeld(firstHeld, new Unwanted(deleted, new DeletedItems(connection, shard), Set.of()));
        }
        if (rejectedAny) {
            deleted.clearMessages(connection, shard);
            new QuarantineEraser(connection, shard).clearMessagesOfItems();
        }
        writer.writeLocalities(localities);
        writeSenders();
        crossings.write(change.events());
        for (PendingFixes fixes : pending) {
            change.add(fixes);
        }
    }

    private Map<JournalKey, List<Packed>> take(String statement, long row) throws SQLException {
        List<byte[]> rows = new ArrayList<>();
        CopyReader.read(
                connection, Sql.of(Fold.class, statement).formatted(shard, row), found -> rows.add(found.bytes()));
        Map<JournalKey, List<Packed>> journals = new LinkedHashMap<>();
        for (byte[] data : rows) {
            try {
                for (Packed delivery : TailFormat.deliveries(data)) {
                    journals.computeIfAbsent(delivery.journal(), _ -> new ArrayList<>())
                            .add(delivery);
                }
            } catch (RuntimeException e) {
                hold(SqlFaults.of(e).fault(), Optional.empty(), data);
            }
        }
        return journals;
    }

    private Map<String, LatestNews> devices(Set<JournalKey> journals) throws SQLException {
        Map<String, LatestNews> devices = new HashMap<>();
        String[] ids = journals.stream().map(JournalKey::device).toArray(String[]::new);
        statements
                .query("journals_last", shard, ids)
                .forEach(row -> devices.put(
                        row.getString(1), new LatestNews(row.getString(1), row.getLong(2), row.getLong(3))));
        return devices;
    }

    private void foldOrHold(JournalKey journal, List<Packed> deliveries, LatestNews news, DeletedTimes deleted)
            throws SQLException {
        Savepoint before = connection.setSavepoint();
        Booked booked;
        try {
            booked = fold(journal, deliveries, news, deleted);
        } catch (SQLException | RuntimeException e) {
            Fault fault = SqlFaults.of(e).fault();
            if (fault.category() == Fault.Category.OUTSIDE || fault.category() == Fault.Category.CAPACITY) {
                throw e;
            }
            connection.rollback(before);
            hold(fault, Optional.of(journal.id()), TailFormat.bytes(deliveries));
            booked = new Booked(0, Counts.ZERO, 0);
        }
        connection.releaseSavepoint(before);
        if (!deliveries.isEmpty()) {
            book(
                    journal,
                    deliveries.stream().mapToLong(Packed::received).sorted().toArray(),
                    booked,
                    news);
        }
    }

    private void hold(Fault why, Optional<UUID> journal, byte[] data) throws SQLException {
        LOG.warning(() -> "event=tail-held reason=" + why.code());
        firstHeld = Math.min(firstHeld, statements.queryLong("tail_hold", shard, why.detail(), journal, data));
    }

    /** Takes what is unwanted out of the held rows from this number on. */
    void clearHeld(long from, Unwanted unwanted) throws SQLException {
        for (long row = from; ; row++) {
            try (var s = statements.prepare("tail_next_held", shard, row);
                    var found = s.executeQuery()) {
                if (!found.next()) {
                    return;
                }
                row = found.getLong(1);
                Unwanted.Remainder left = unwanted.takenFrom(found.getBytes(2));
                statements.update("tail_rewrite", left.data(), shard, row, left.gone());
            } catch (RuntimeException e) {
                LOG.warning(() -> "event=tail-unreadable reason="
                        + SqlFaults.of(e).fault().code());
            }
        }
    }

    private Booked fold(JournalKey journal, List<Packed> deliveries, LatestNews news, DeletedTimes deleted)
            throws SQLException {
        long messages = 0;
        long rejected = 0;
        var totals = new SentTotals();
        var gathered = new Observations.Builder(deliveries.size());
        Map<Long, Locality> cells = new HashMap<>();
        Map<Long, String> names = new HashMap<>();
        for (Iterator<Packed> each = deliveries.iterator(); each.hasNext(); ) {
            Delivery delivery = each.next().unpack();
            if (delivery.replaces().isEmpty()) {
                messages++;
                totals.add(delivery.observations());
            } else {
                long taken = statements.queryLong(
                        "message_take", shard, delivery.replaces().getAsLong());
                if (taken == 0) { // forgotten meanwhile, or another process has read it again too
                    each.remove();
                    continue;
                }
                rejected -= taken;
            }
            gathered.addAll(delivery.observations());
            cells.putAll(delivery.localities());
            names.putAll(delivery.senders());
            if (delivery.rejected().isPresent()) {
                rejected += keep(journal, delivery.rejected().get());
            }
        }
        senderRoom.require(journal.device(), names.keySet());
        Observations stated = gathered.build();
        Observations kept = deleted.without(new DeletedItems(connection, shard).without(stated));
        long gone = stated.size() - kept.size();
        if (gone > 0) {
            cells.keySet().retainAll(ObservationWriter.cellsOf(kept));
        }
        totals.write(statements, shard, journal.device());
        var fixes = new PendingFixes(cells);
        Counts counts = writer.add(List.of(new Contribution<>(kept, journal.id(), Set.of())), fixes)
                .getFirst();
        if (!kept.isEmpty()) {
            long now = deliveries.getLast().received();
            crossings.add(journal, kept, cells, news.newestAt(now), now + LatestNews.AHEAD);
            for (var seen : news.sightings(kept, cells, now)) {
                change.events().located(seen.device(), journal.day(), seen.position(), seen.battery());
            }
            pending.add(fixes);
            localities.addAll(cells.values());
            names.forEach((id, name) -> senders.put(id, new Sender(journal.device(), name)));
        }
        return new Booked(messages, counts.plus(new Counts(rejected + gone, 0, 0, 0, rejected + gone)), gone);
    }

    /** Puts a message into quarantine. @return number of its rejected records */
    private int keep(JournalKey journal, RejectedMessage rejected) throws SQLException {
        rejectedAny = true;
        var rejects = new StringJoiner(",", "[", "]");
        rejected.rejects()
                .forEach(r -> rejects.add(JsonObject.of(
                                "index",
                                r.position(),
                                "reason",
                                r.reason(),
                                "field",
                                Columns.storable(r.field()),
                                "fragment",
                                Columns.storable(r.fragment()))
                        .encode()));
        statements.update(
                "message_keep",
                shard,
                journal.id(),
                rejected.message().received(),
                rejected.tells().start().orElseThrow(),
                rejected.tells().end().orElseThrow(),
                rejects.toString(),
                TailFormat.bytes(rejected),
                rejected.senders().stream().map(Columns::storable).toArray(String[]::new));
        return rejected.rejects().size();
    }

    private void book(JournalKey journal, long[] received, Booked booked, LatestNews news) throws SQLException {
        Counts counts = booked.counts();
        statements.update(
                "journal_add",
                shard,
                journal.id(),
                journal.device(),
                journal.day(),
                received[0],
                received[received.length - 1],
                booked.messages(),
                counts.stored(),
                counts.duplicate(),
                counts.superseded(),
                counts.rejected(),
                booked.deleted(),
                news.longestSilence(received),
                news.newest());
    }

    private void writeSenders() throws SQLException {
        statements
                .query(
                        "senders_known",
                        shard,
                        senders.keySet().stream().mapToLong(id -> id).toArray(),
                        senders.values().stream().map(Sender::device).toArray(String[]::new),
                        senders.values().stream()
                                .map(Sender::name)
                                .map(Columns::storable)
                                .toArray(String[]::new))
                .forEach(row -> statements.update("senders_label", shard, row.getString(1)));
    }
}
