package datapunk.lake.bench.live;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What the lake is compared with: connections that each insert one point into an indexed table and commit, in a loop. */
public final class BareInserts {
    private static final String INSERT =
            "insert into points values (?, to_timestamp(?), st_point(?, ?, 4326), 12, 9, 0, '{\"batt\": 80, \"conn\": \"w\"}')";

    private BareInserts() {}

    /** Commits a second into the empty table {@code points}, with one connection for each phone. */
    public static double perSecond(List<Phone> phones, Supplier<Connection> database, Duration time)
            throws InterruptedException {
        List<Connection> connections = phones.stream().map(_ -> database.get()).toList();
        long end = System.nanoTime() + time.toNanos();
        List<Callable<Integer>> loops = IntStream.range(0, phones.size())
                .<Callable<Integer>>mapToObj(i -> () -> insert(i, phones.get(i), connections.get(i), end))
                .toList();
        try (var threads = Executors.newFixedThreadPool(phones.size())) {
            return threads.invokeAll(loops).stream()
                            .mapToInt(loop -> loop.resultNow())
                            .sum()
                    * 1e9
                    / time.toNanos();
        }
    }

    private static int insert(int device, Phone phone, Connection connection, long end) throws SQLException {
        try (connection;
                var s = connection.prepareStatement(INSERT)) {
            int point = 0;
            for (; end - System.nanoTime() > 0; point++) {
                s.setInt(1, device);
                s.setDouble(2, phone.time(point));
                s.setDouble(3, phone.lon(point) / 1e6);
                s.setDouble(4, phone.lat(point) / 1e6);
                s.executeUpdate();
            }
            return point;
        }
    }
}
