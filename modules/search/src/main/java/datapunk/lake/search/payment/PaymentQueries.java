package datapunk.lake.search.payment;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.PaymentApi.Filter;
import datapunk.lake.bus.search.PaymentApi.ListPayments;
import datapunk.lake.bus.search.PaymentApi.ListedPayment;
import datapunk.lake.bus.search.PaymentApi.PaymentList;
import datapunk.lake.bus.search.PaymentApi.Totals;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Sql;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Reads pages of payments and their totals. Its calls block, and must run within the result budget. */
public final class PaymentQueries {
    private static final Fault CURSOR_UNKNOWN =
            Fault.user("cursor-unknown", "Invalid cursor. Use the exact value of next from the previous page.");

    private final Queries queries;

    /** Reads from this pool. */
    public PaymentQueries(Pool pool) {
        Queries.Runner runner = Queries.withinBudget(pool, PaymentQueries.class).runner();
        String shown = Sql.of(PaymentQueries.class, "shown");
        queries = new Queries((sql, values) -> runner.run(sql.formatted(shown), values), PaymentQueries.class);
    }

    /** Reads one page, and the totals if it is the first. */
    public PaymentList list(ListPayments request) {
        Tuple values = bindFilter(request);
        request.after()
                .ifPresentOrElse(
                        cursor -> bindCursor(values, cursor),
                        () -> values.addValue(null).addValue(null).addValue(null));
        List<Row> rows =
                queries.rows("page", values.addLong(request.limit() + 1L)).await();
        List<ListedPayment> page = rows.stream()
                .limit(request.limit())
                .map(PaymentQueries::toPayment)
                .toList();
        Optional<String> next = rows.size() > page.size()
                ? Optional.of(page.getLast().id().text() + page.getLast().bookedOn())
                : Optional.empty();
        return new PaymentList(page, next, request.after().isEmpty() ? Optional.of(addUp(request)) : Optional.empty());
    }

    private Totals addUp(ListPayments request) {
        return MonthlySums.of(queries.rows("sums", bindFilter(request)).await());
    }

    private static Tuple bindFilter(ListPayments request) {
        Filter filter = request.filter();
        return Tuple.tuple()
                .addInteger(request.owner().shard())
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

    private static ListedPayment toPayment(Row row) {
        JsonObject attributes = row.getJsonObject(6);
        return new ListedPayment(
                new ItemId(row.getOffsetDateTime(0).toInstant().toEpochMilli(), row.getUUID(1)),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                PaymentAmount.read(attributes::getString).orElseThrow(),
                readText(attributes, "account", ""),
                readText(attributes, "method", "other"),
                readText(attributes, "originalAmount", ""),
                readText(attributes, "originalCurrency", ""));
    }

    private static String readText(JsonObject attributes, String name, String otherwise) {
        return attributes.getValue(name) instanceof String text ? text : otherwise;
    }
}
