package datapunk.lake.store.account;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.InputState;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Ledger.Fewer;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreApi.Imports;
import datapunk.lake.bus.store.StoreApi.ListImports;
import datapunk.lake.bus.store.StoreApi.ReadImport;
import datapunk.lake.bus.store.StoreApi.ReadRejects;
import datapunk.lake.bus.store.StoreApi.Reject;
import datapunk.lake.bus.store.StoreApi.Rejects;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.ReadConnection;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads imports, their ledgers and their rejects. Failures are faults. */
public final class Ledgers {
    private static final int MAX_REJECTS = 1_000;

    /** The memory of a file's line beside its texts: as an object, and as JSON in the response. */
    private static final int BYTES_PER_LINE = 650;

    private static final Fault TOO_MANY = Fault.user(
            Reservation.TOO_LARGE.code(),
            "There are too many imported files for one response. Raise LAKE_HEAP (or -Xmx).");

    private final Pool pool;
    private final ResultMemory memory;

    /** Ledgers in this database. */
    public Ledgers(Pool pool, ResultMemory memory) {
        this.memory = memory;
        this.pool = pool;
    }

    /** The imports of an owner, newest first. */
    public Future<Imports> list(ListImports question) {
        return ledgers(question, null, true).map(Imports::new);
    }

    /** One import; fault {@code import-unknown}. */
    public Future<Ledger> read(ReadImport question) {
        return ledgers(new ListImports(question.owner()), question.id(), question.isForUser())
                .compose(found -> found.isEmpty() ? unknown() : Future.succeededFuture(found.getFirst()));
    }

    /** A page of rejects in the order of files and records, at most 1000; fault {@code import-unknown}. */
    public Future<Rejects> rejects(ReadRejects question) {
        if (question.offset() < 0 || question.limit() < 0) {
            return Future.failedFuture(Fault.user("limit-out-of-range", "offset and limit must be 0 or more.")
                    .exception());
        }
        return new Queries(pool, Ledgers.class)
                .rows(
                        "rejects",
                        Tuple.of(
                                question.owner().shard(),
                                question.id(),
                                question.path().orElse(null),
                                question.offset(),
                                Math.min(question.limit(), MAX_REJECTS)))
                .compose(rows -> rejects(rows));
    }

    private static Future<Rejects> rejects(List<Row> rows) {
        var rejects = new ArrayList<Reject>();
        long total = 0;
        for (Row row : rows) {
            if (!row.getBoolean(0)) {
                return unknown();
            }
            total = row.getLong(1);
            if (row.getString(2) != null) {
                rejects.add(new Reject(
                        row.getString(2), row.getString(3), row.getString(4), row.getLong(5), row.getString(6)));
            }
        }
        return Future.succeededFuture(new Rejects(rejects, total));
    }

    private static <T> Future<T> unknown() {
        return Future.failedFuture(Fault.missing("import-unknown", "Import not found. Check the ID in the import list.")
                .exception());
    }

    private Future<List<Ledger>> ledgers(ListImports list, @Nullable UUID id, boolean isForUser) {
        var values = Tuple.of(
                list.owner().shard(),
                id,
                list.connection().orElse(null),
                list.prefix(),
                list.offset(),
                list.limit(),
                isForUser);
        return memory.submit(list.owner(), RequestScope.current(), reserved -> readLedgers(reserved, values))
                .recover(e -> Future.failedFuture(SqlFaults.of(e)));
    }

    private List<Ledger> readLedgers(Reservation reserved, Tuple values) {
        record Import(Row head, List<FileLine> lines) {}
        Map<UUID, Import> imports = new LinkedHashMap<>();
        reserved.refuseWith(TOO_MANY);
        try (var connection = ReadConnection.borrow(pool, reserved)) {
            connection.visit(Sql.of(Ledgers.class, "ledgers"), values, row -> {
                Import one = imports.computeIfAbsent(row.getUUID(0), _ -> {
                    reserved.add(4 * BYTES_PER_LINE);
                    return new Import(row, new ArrayList<>());
                });
                if (row.getInteger(6) != null) {
                    FileLine line = line(row);
                    reserved.add(BYTES_PER_LINE
                            + 2L
                                    * (line.path().length()
                                            + line.message().orElse("").length()));
                    one.lines().add(line);
                }
            });
        }
        return imports.values().stream()
                .map(one -> ledger(one.head(), one.lines()))
                .toList();
    }

    private static Ledger ledger(Row row, List<FileLine> lines) {
        return new Ledger(
                row.getUUID(0),
                status(row.getString(1)),
                row.getBoolean(2),
                millis(row.getOffsetDateTime(3)),
                readTime(row, 4),
                Optional.ofNullable(row.getString(5)),
                Optional.ofNullable(row.getUUID(20)),
                KindSelection.decode(List.of(row.getArrayOfStrings(25))),
                sizes(row.getJsonObject(21)),
                states(row.getJsonObject(29)),
                texts(row.getJsonArray(24)),
                lines,
                Optional.ofNullable(row.getUUID(28)),
                Optional.ofNullable(row.getJsonObject(30))
                        .map(gained -> new Ledger.Gain(numbers(gained), readTime(row, 31), readTime(row, 32))),
                row.getBoolean("automatic"));
    }

    private static Optional<Long> readTime(Row row, int column) {
        return Optional.ofNullable(row.getOffsetDateTime(column)).map(Ledgers::millis);
    }

    private static Map<String, Long> sizes(JsonObject json) {
        return json.fieldNames().stream().collect(Collectors.toMap(key -> key, json::getLong));
    }

    private static Map<String, InputState> states(JsonObject json) {
        return json.fieldNames().stream()
                .collect(Collectors.toMap(path -> path, path -> InputState.of(json.getString(path))));
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String::valueOf).toList();
    }

    private static FileLine line(Row row) {
        long stored = row.getLong(10);
        long duplicate = row.getLong(11);
        long superseded = row.getLong(12);
        long rejected = row.getLong(13);
        Map<String, Long> observations = numbers(row.getJsonObject(18));
        observations.keySet().removeAll(Arrays.asList(row.getArrayOfStrings(25)));
        // A name can tell what a file holds, such as the other person of a chat.
        boolean isHidden = Boolean.TRUE.equals(row.getBoolean("is_hidden"));
        return new FileLine(
                isHidden ? "hidden-file-" + (row.getInteger(6) + 1) : row.getString(7),
                row.getString(8),
                status(row.getString(9)),
                new Counts(stored + duplicate + superseded + rejected, stored, duplicate, superseded, rejected),
                numbers(row.getJsonObject(19)),
                numbers(row.getJsonObject(17)),
                observations,
                row.getBoolean(14),
                Optional.ofNullable(row.getString(15)).filter(_ -> !isHidden),
                row.getLong(16),
                Optional.ofNullable(row.getUUID(22)),
                fewer(observations, row.getJsonObject(23)),
                row.getLong(26) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(26)),
                options(row.getJsonObject(27)));
    }

    private static Map<String, String> options(JsonObject object) {
        var options = new TreeMap<String, String>();
        object.fieldNames().forEach(name -> options.put(name, object.getString(name)));
        return options;
    }

    /** @param declined what a newer reader found and what was not taken, by kind */
    private static Map<String, Fewer> fewer(Map<String, Long> observations, @Nullable JsonObject declined) {
        var fewer = new TreeMap<String, Fewer>();
        if (declined != null) {
            observations.forEach((kind, before) -> {
                long after = declined.getLong(kind, 0L);
                if (after < before) {
                    fewer.put(kind, new Fewer(before, after));
                }
            });
        }
        return fewer;
    }

    private static Map<String, Long> numbers(@Nullable JsonObject object) {
        var numbers = new TreeMap<String, Long>();
        if (object != null) {
            for (String name : object.fieldNames()) {
                Long value = object.getLong(name);
                numbers.put(name, value == null ? 0 : value);
            }
        }
        return numbers;
    }

    private static Status status(String code) {
        return Status.valueOf(code.toUpperCase(Locale.ROOT));
    }

    private static long millis(OffsetDateTime time) {
        return time.toInstant().toEpochMilli();
    }
}
