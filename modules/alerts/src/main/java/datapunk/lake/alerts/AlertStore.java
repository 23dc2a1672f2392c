package datapunk.lake.alerts;

import datapunk.lake.alerts.check.PartReports;
import datapunk.lake.alerts.state.Alert;
import datapunk.lake.alerts.state.DatabaseLog;
import datapunk.lake.alerts.state.FolderLog;
import datapunk.lake.alerts.state.PreferenceTables;
import datapunk.lake.alerts.state.Preferences;
import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.Queries;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Both logs and the preferences, with what was last read from the database. Calls block. Thread-safe. */
final class AlertStore {
    final DatabaseLog database;
    final FolderLog folder;
    final PreferenceTables tables;

    private volatile Snapshot last = new Snapshot(List.of(), Preferences.DEFAULT, false);

    /**
     * What the database holds.
     *
     * @param current false if it is from an earlier read
     */
    record Snapshot(List<Alert> alerts, Preferences preferences, boolean current) {}

    AlertStore(Queries.Runner reads, Queries.Runner writes, Path file) {
        this.database = new DatabaseLog(reads, writes);
        this.folder = new FolderLog(file);
        this.tables = new PreferenceTables(reads, writes);
    }

    /** @throws FaultException if the database is unavailable */
    Snapshot read() {
        var fresh = new Snapshot(database.read(), tables.read(), true);
        last = fresh;
        return fresh;
    }

    /** Falls back on the last snapshot, at once if the database is known to be down. */
    Snapshot readOrLast(PartReports reports) {
        try {
            return reports.isReadable() ? read() : stale();
        } catch (FaultException _) {
            return stale();
        }
    }

    /** The active alerts as of the last read. */
    List<Alert> active() {
        return merged(last).stream().filter(Alert::isActive).toList();
    }

    private Snapshot stale() {
        Snapshot known = last;
        return new Snapshot(known.alerts(), known.preferences(), false);
    }

    /** The alerts of a snapshot and of this host, whose own version is newer than its copy; newest first. */
    List<Alert> merged(Snapshot snapshot) {
        Map<UUID, Alert> all = new HashMap<>();
        snapshot.alerts().forEach(alert -> all.put(alert.id(), alert));
        folder.read().stream()
                .filter(alert -> alert.isActive() || all.containsKey(alert.id()))
                .forEach(alert -> all.put(alert.id(), alert));
        return all.values().stream()
                .sorted(Comparator.comparing(Alert::started).reversed().thenComparing(Alert::id))
                .toList();
    }
}
