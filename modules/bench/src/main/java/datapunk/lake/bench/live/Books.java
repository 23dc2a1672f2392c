package datapunk.lake.bench.live;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;

/**
 * What phones were told, compared point by point with what a lake holds.
 *
 * @param lost points that were acknowledged and are not there with their time and position
 * @param strange points that are there twice, or that no phone has
 * @param unbalanced phones whose journals do not agree with what they sent and with what is stored
 */
public record Books(long acknowledged, long lost, long strange, long duplicate, long rejected, long unbalanced) {
    private static final String POINTS =
            "select extract(epoch from time)::bigint, round(lon * 1e6)::int, round(lat * 1e6)::int from fix where feed = ?";

    /** Checks phones that have stopped sending. @param database that of the lake */
    public static Books of(List<Phone> phones, LakeProcess lake, Connection database)
            throws IOException, InterruptedException, SQLException {
        var sum = new Books(0, 0, 0, 0, 0, 0);
        for (Phone phone : phones) {
            sum = sum.plus(
                    phone,
                    lake.json("/api/live/devices/" + phone.id() + "/journals", lake.key())
                            .getJsonArray("journals"),
                    database);
        }
        return sum;
    }

    /** Whether nothing is lost, doubled or unexplained. */
    public boolean isBalanced() {
        return lost + strange + unbalanced == 0;
    }

    private Books plus(Phone phone, JsonArray journals, Connection database) throws SQLException {
        var found = new BitSet();
        long rows = 0;
        try (var s = database.prepareStatement(POINTS)) {
            s.setString(1, "live." + phone.id());
            try (var stored = s.executeQuery()) {
                for (; stored.next(); rows++) {
                    int point = (int) ((stored.getLong(1) - phone.time(0)) / Phone.INTERVAL);
                    if (point >= 0
                            && phone.time(point) == stored.getLong(1)
                            && phone.lon(point) == stored.getInt(2)
                            && phone.lat(point) == stored.getInt(3)) {
                        found.set(point);
                    }
                }
            }
        }
        long twice = sum(journals, "duplicate");
        long bad = sum(journals, "rejected");
        boolean balanced = sum(journals, "stored") == 2 * rows
                && sum(journals, "read") == 2 * rows + twice + bad
                && phone.explains(2 * rows + twice, bad);
        return new Books(
                acknowledged + phone.acknowledged(),
                lost + phone.acknowledged() - found.get(0, phone.acknowledged()).cardinality(),
                strange + rows - found.cardinality(),
                duplicate + twice,
                rejected + bad,
                unbalanced + (balanced ? 0 : 1));
    }

    private static long sum(JsonArray journals, String count) {
        return journals.stream()
                .mapToLong(journal ->
                        ((JsonObject) journal).getJsonObject("counts").getLong(count))
                .sum();
    }
}
