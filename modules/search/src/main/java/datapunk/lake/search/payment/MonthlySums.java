package datapunk.lake.search.payment;

import datapunk.lake.bus.search.PaymentApi.Month;
import datapunk.lake.bus.search.PaymentApi.Sum;
import datapunk.lake.bus.search.PaymentApi.Totals;
import io.vertx.sqlclient.Row;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Adds the rows of {@code sums.sql} across accounts. */
final class MonthlySums {
    private final SortedSet<String> accounts = new TreeSet<>();
    private final Map<String, Tally> currencies = new HashMap<>();
    private final SortedMap<String, Map<String, Tally>> months = new TreeMap<>(Comparator.reverseOrder());

    private record Tally(BigDecimal in, BigDecimal out, long count, long pending) {
        Tally add(Tally other) {
            return new Tally(in.add(other.in), out.add(other.out), count + other.count, pending + other.pending);
        }

        /** All three amounts have the same decimals. */
        Sum toSum(String currency) {
            BigDecimal net = in.add(out);
            return new Sum(
                    currency,
                    in.setScale(net.scale()).toPlainString(),
                    out.setScale(net.scale()).toPlainString(),
                    net.toPlainString(),
                    count,
                    pending);
        }
    }

    private MonthlySums() {}

    static Totals of(List<Row> rows) {
        var sums = new MonthlySums();
        rows.forEach(sums::add);
        return new Totals(
                sums.list(sums.currencies),
                sums.months.entrySet().stream()
                        .map(month -> new Month(month.getKey(), sums.list(month.getValue())))
                        .toList(),
                List.copyOf(sums.accounts));
    }

    private void add(Row row) {
        accounts.add(row.getString(0));
        String month = row.getString(1);
        if (month != null) {
            var tally = new Tally(
                    new BigDecimal(row.getString(3)), new BigDecimal(row.getString(4)), row.getLong(5), row.getLong(6));
            currencies.merge(row.getString(2), tally, Tally::add);
            months.computeIfAbsent(month, _ -> new HashMap<>()).merge(row.getString(2), tally, Tally::add);
        }
    }

    private List<Sum> list(Map<String, Tally> tallies) {
        Comparator<Sum> byUse = Comparator.comparingLong(
                sum -> -Objects.requireNonNull(currencies.get(sum.currency())).count());
        return tallies.entrySet().stream()
                .map(entry -> entry.getValue().toSum(entry.getKey()))
                .sorted(byUse.thenComparing(Sum::currency))
                .toList();
    }
}
