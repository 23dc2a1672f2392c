package datapunk.lake.mail.index;

import datapunk.lake.bus.store.Change;
import datapunk.lake.mail.header.MailKeys;
import datapunk.lake.mail.header.StoredHeaders;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Applies the next changed days of one account in one transaction, together with the watermark. */
final class IndexUpdate {
    static final int FETCH_SIZE = 500;

    private static final int BATCH = 2_000;
    private static final int THREADS_AT_ONCE = 500;
    private static final long DAY = 86_400_000L;

    private final Statements sql;
    private final int shard;
    private final Threading threading;
    private final SubjectLinks links;
    private final List<Email> pending = new ArrayList<>();
    private final Set<Long> outdated = new TreeSet<>();

    private record Day(int stream, long generation, int day, int items) {
        long first() {
            return day == Change.TIMELESS ? Long.MIN_VALUE : day * DAY;
        }

        long last() {
            return day == Change.TIMELESS ? Long.MIN_VALUE : first() + DAY - 1;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Email(
            long time, String id, String payload, long own, long subject, boolean isReply, long[] keys, long[] tags) {
        /** An ID that unrelated emails have connects only those with the same subject. */
        long[] keys(Set<Long> reused) {
            return Arrays.stream(keys)
                    .map(key -> reused.contains(key) ? key ^ subject : key)
                    .toArray();
        }
    }

    IndexUpdate(Connection connection, int shard) {
        this.sql = new Statements(connection, IndexUpdate.class);
        this.shard = shard;
        this.threading = new Threading(sql, shard);
        this.links = new SubjectLinks(threading);
    }

    /** Returns whether anything was applied. */
    boolean run() throws SQLException {
        List<Boolean> emptied = new ArrayList<>();
        sql.query("lock", shard).forEach(FETCH_SIZE, row -> emptied.add(row.getBoolean(1)));
        if (emptied.contains(true)) {
            sql.execute("clear", shard, shard, shard, shard, shard);
            return true;
        }
        List<Day> days = nextDays();
        if (days.isEmpty()) {
            return false;
        }
        Day last = days.getLast();
        apply(
                last.stream(),
                days.stream().mapToLong(Day::first).toArray(),
                days.stream().mapToLong(Day::last).toArray());
        while (!outdated.isEmpty()) {
            long[] times = outdated.stream().mapToLong(Long::longValue).toArray();
            outdated.clear();
            apply(last.stream(), times, times);
        }
        sql.execute("advance", last.generation(), last.day(), shard);
        return true;
    }

    /** Brings the emails of some periods up to date. */
    private void apply(int stream, long[] firsts, long[] lasts) throws SQLException {
        Set<Long> shrunk = new TreeSet<>();
        sql.query("remove", firsts, lasts, shard).forEach(FETCH_SIZE, row -> {
            shrunk.add(row.getLong(1));
            links.note(row.getLong(2), row.getLong(3), row.getLong(4));
        });
        List<Long> threads = List.copyOf(shrunk);
        for (int i = 0; i < threads.size(); i += THREADS_AT_ONCE) {
            threading.split(threads.subList(i, Math.min(i + THREADS_AT_ONCE, threads.size())));
        }
        sql.query("added", firsts, lasts, shard, stream).forEach(FETCH_SIZE, row -> add(row, stream));
        flush(stream);
        outdated.addAll(links.update());
    }

    private List<Day> nextDays() throws SQLException {
        List<Day> days = new ArrayList<>();
        sql.query("days", shard)
                .forEach(
                        FETCH_SIZE,
                        row -> days.add(new Day(row.getInt(1), row.getLong(2), row.getInt(3), row.getInt(4))));
        int size = 0;
        for (long items = 0; size < days.size() && items < BATCH; size++) {
            items += days.get(size).items();
        }
        return days.subList(0, size);
    }

    private void add(ResultSet row, int stream) throws SQLException {
        var headers = new StoredHeaders(new JsonObject(row.getString(5)));
        String id = row.getString(2);
        long[] tags = MailKeys.tags(headers, List.of((String[]) row.getArray(4).getArray()));
        pending.add(new Email(
                row.getLong(1),
                id,
                row.getString(3),
                MailKeys.own(headers).orElse(0),
                MailKeys.subject(row.getString(6)),
                row.getLong(1) != Long.MIN_VALUE && MailKeys.isReply(headers, row.getString(6)),
                MailKeys.thread(headers, UUID.fromString(id)),
                tags));
        if (pending.size() == BATCH) {
            flush(stream);
        }
    }

    private void flush(int stream) throws SQLException {
        if (pending.isEmpty()) {
            return;
        }
        long[] owns = pending.stream().mapToLong(Email::own).toArray();
        long[] subjects = pending.stream().mapToLong(Email::subject).toArray();
        sql.query("reused_add", shard, owns, subjects).forEach(FETCH_SIZE, row -> outdated.add(row.getLong(1)));
        Set<Long> reused = new HashSet<>();
        sql.query("reused", shard).forEach(FETCH_SIZE, row -> reused.add(row.getLong(1)));
        List<long[]> keys = pending.stream().map(email -> email.keys(reused)).toList();
        sql.execute(
                "insert",
                shard,
                stream,
                pending.stream().mapToLong(Email::time).toArray(),
                pending.stream().map(Email::id).toArray(String[]::new),
                pending.stream().map(Email::payload).toArray(String[]::new),
                owns,
                subjects,
                pending.stream().map(Email::isReply).toArray(Boolean[]::new),
                threading.assign(keys),
                keys.stream().map(IndexUpdate::literal).toArray(String[]::new),
                pending.stream().map(email -> literal(email.tags())).toArray(String[]::new));
        pending.forEach(email -> links.note(email.time(), email.own(), email.subject()));
        pending.clear();
    }

    private static String literal(long[] values) {
        return Arrays.toString(values).replace('[', '{').replace(']', '}');
    }
}
