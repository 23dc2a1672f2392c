package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.timeline.clean.Outlier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Stores the outliers of an account. */
final class OutlierRows {
    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;

    /** @param shown receives the days whose outliers changed */
    OutlierRows(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
    }

    /** Replaces the outliers that start in a period (UTC milliseconds), unless they are unchanged. */
    void replace(long from, long to, List<Outlier> outliers) throws SQLException {
        String where = TimelineRows.where(shard, from, to);
        Set<Outlier> stored = new HashSet<>();
        CopyReader.read(
                connection,
                "select t_start, t_end, lon, lat, fixes, reason from outlier where " + where,
                row -> stored.add(new Outlier(
                        row.instant(),
                        row.instant(),
                        row.int4(),
                        row.int4(),
                        row.int4(),
                        Outlier.Reason.valueOf(row.text().toUpperCase(Locale.ROOT)))));
        Set<Outlier> derived = new HashSet<>(outliers);
        if (stored.equals(derived)) {
            return;
        }
        Stream.concat(stored.stream(), derived.stream())
                .filter(o -> stored.contains(o) != derived.contains(o))
                .forEach(o -> shown.derived(TimelineRows.SHOWN_LIKE, day(o.start()), day(o.end())));
        try (var s = connection.createStatement()) {
            s.execute("delete from outlier where " + where);
        }
        var copy = new CopyWriter(
                connection, "copy outlier(shard_key,t_start,t_end,lon,lat,fixes,reason) from stdin (format binary)");
        for (Outlier o : derived) {
            copy.row(7).int4(shard).instant(o.start()).instant(o.end());
            copy.int4(o.lon()).int4(o.lat()).int4(o.fixes()).text(o.reason().code());
        }
        copy.end();
    }

    private static int day(long time) {
        return (int) Math.floorDiv(time, Fix.DAY);
    }
}
