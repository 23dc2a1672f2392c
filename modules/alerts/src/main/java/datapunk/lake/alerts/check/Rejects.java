package datapunk.lake.alerts.check;

import datapunk.lake.bus.alerts.AlertParameters;
import io.vertx.sqlclient.Row;

/** The counts of an import or a device's day, without the records that the user chose to omit. */
record Rejects(long rejected, long total) {
    /** Fewer rejected records never raise an alert, whatever their share. */
    static final int MINIMUM = 20;

    static Rejects of(Row row) {
        return new Rejects(row.getLong("rejected"), row.getLong("total"));
    }

    boolean reach(long percent) {
        return rejected >= MINIMUM && rejected * 100 >= total * percent;
    }

    AlertParameters addTo(AlertParameters facts) {
        return facts.with("rejected", rejected).with("total", total);
    }
}
