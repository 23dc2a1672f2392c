package datapunk.lake.search.payment;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.search.PaymentApi.Filter;
import datapunk.lake.bus.search.PaymentApi.ListPayments;
import datapunk.lake.bus.search.PaymentApi.ListedPayment;
import datapunk.lake.bus.search.PaymentApi.PaymentList;
import datapunk.lake.bus.search.PaymentApi.Totals;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.ReadConnection;
import datapunk.lake.pg.Sql;
import datapunk.lake.search.booking.Price;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Reads pages of payments and their totals. Its calls block, and must run within the result budget. */
public final class PaymentQueries {
    private static final Fault CURSOR_UNKNOWN =
            Fault.user("cursor-unknown", "Invalid cursor. Use the exact value of next from the previous page.");

    private static final Filter EVERYTHING =
            new Filter(List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final String SHOWN = Sql.of(PaymentQueries.class, "shown");

    /** The memory of a booked payment with its links, but without its purpose. */
    private static final int BYTES_PER_PAYMENT = 450;

    private final Pool pool;
    private final Queries queries;

    /** Reads from this pool. */
    public PaymentQueries(Pool pool) {
        Queries.Runner runner = Queries.withinBudget(pool, PaymentQueries.class).runner();
        this.pool = pool;
        queries = new Queries((sql, values) -> runner.run(sql.formatted(SHOWN), values), PaymentQueries.class);
    }

    /** Reads one page, and the totals if it is the first. */
    public PaymentList list(ListPayments request, Function<ItemId, Optional<SpendingApi.Role>> roles) {
        Tuple values = bindFilter(request.owner(), request.filter());
        request.after()
                .ifPresentOrElse(
                        cursor -> bindCursor(values, cursor),
                        () -> values.addValue(null).addValue(null).addValue(null));
        List<Row> rows =
                queries.rows("page", values.addLong(request.limit() + 1L)).await();
        List<ListedPayment> page = rows.stream()
                .limit(request.limit())
                .map(row -> toPayment(row, roles))
                .toList();
        Optional<String> next = rows.size() > page.size()
                ? Optional.of(page.getLast().id().text() + page.getLast().bookedOn())
                : Optional.empty();
        return new PaymentList(
                page, next, request.after().isEmpty() ? Optional.of(addUp(request)) : Optional.empty(), "");
    }

    /** Lists all booked payments, the earliest first. No row is kept, because it is several times as large. */
    public List<BookedPayment> listBooked(Owner owner) {
        Reservation memory = Reservation.current().orElseThrow();
        List<BookedPayment> payments = new ArrayList<>();
        Map<String, String> words = new HashMap<>();
        try (var connection = ReadConnection.borrow(pool, memory)) {
            connection.visit(
                    Sql.of(PaymentQueries.class, "booked").formatted(SHOWN), bindFilter(owner, EVERYTHING), row -> {
                        memory.add(BYTES_PER_PAYMENT + row.getString(12).length());
                        toBooked(row, column -> words.computeIfAbsent(row.getString(column), word -> word))
                                .ifPresent(payments::add);
                    });
        }
        return payments;
    }

    /** Lists the corrections of links, the earliest first. */
    public List<LinkPayment> listEdits(Owner owner) {
        return queries.list("edits", row -> (LinkPayment) CorrectionJson.read(row.getJsonObject(0)), owner.shard())
                .await();
    }

    /** Maps each payment for which one from another statement is shown to that one. */
    public Map<UUID, UUID> readReplacements(Owner owner) {
        Map<UUID, UUID> replacements = new HashMap<>();
        queries.rows("replaced", Tuple.of(owner.shard()))
                .await()
                .forEach(row -> replacements.put(row.getUUID(0), row.getUUID(1)));
        return replacements;
    }

    /** {@code shared} reads a column whose values repeat. */
    private static Optional<BookedPayment> toBooked(Row row, IntFunction<String> shared) {
        var id = new ItemId(row.getLong(0), row.getUUID(1));
        return Price.parse(row.getString(6), shared.apply(7))
                .map(price -> new BookedPayment(
                        id,
                        BookedPayment.Timing.valueOf(row.getString(2)),
                        parseDay(row.getString(3), id),
                        shared.apply(4),
                        shared.apply(5),
                        price,
                        Price.parse(row.getString(8), row.getString(9)),
                        shared.apply(10),
                        shared.apply(11),
                        row.getString(12),
                        shared.apply(13),
                        row.getValue(14) == null ? List.of() : List.of(row.getArrayOfStrings(14))));
    }

    /** An edited export can have any text as its booking day. */
    private static LocalDate parseDay(String text, ItemId id) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException _) {
            return LocalDate.ofInstant(Instant.ofEpochMilli(id.time()), ZoneOffset.UTC);
        }
    }

    private Totals addUp(ListPayments request) {
        return MonthlySums.of(queries.rows("sums", bindFilter(request.owner(), request.filter()))
                .await());
    }

    private static Tuple bindFilter(Owner owner, Filter filter) {
        return Tuple.tuple()
                .addInteger(owner.shard())
                .addArrayOfString(filter.words().stream().map(WordPattern::of).toArray(String[]::new))
                .addString(filter.from().map(LocalDate::toString).orElse(null))
                .addString(filter.to().map(LocalDate::toString).orElse(null))
                .addString(filter.currency().orElse(null))
                .addString(filter.account().orElse(null));
    }

    /** A cursor is the ID of a payment, followed by its booking day. */
    private static void bindCursor(Tuple values, String cursor) {
        int idLength = Math.min(32, cursor.length());
        ItemId id = ItemId.parse(cursor.substring(0, idLength))
                .filter(parsed -> parsed.hasTime() && cursor.length() > idLength)
                .orElseThrow(CURSOR_UNKNOWN::exception);
        values.addString(cursor.substring(idLength))
                .addOffsetDateTime(Instant.ofEpochMilli(id.time()).atOffset(ZoneOffset.UTC))
                .addUUID(id.item());
    }

    private static ListedPayment toPayment(Row row, Function<ItemId, Optional<SpendingApi.Role>> roles) {
        var id = new ItemId(row.getOffsetDateTime(0).toInstant().toEpochMilli(), row.getUUID(1));
        JsonObject attributes = row.getJsonObject(6);
        return new ListedPayment(
                id,
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                PaymentAmount.read(attributes::getString).orElseThrow(),
                readText(attributes, "account", ""),
                readText(attributes, "method", "other"),
                readText(attributes, "originalAmount", ""),
                readText(attributes, "originalCurrency", ""),
                roles.apply(id));
    }

    private static String readText(JsonObject attributes, String name, String otherwise) {
        return attributes.getValue(name) instanceof String text ? text : otherwise;
    }
}
