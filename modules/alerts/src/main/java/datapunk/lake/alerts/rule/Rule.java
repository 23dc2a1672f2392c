package datapunk.lake.alerts.rule;

import datapunk.lake.bus.alerts.AlertApi.Limits;
import datapunk.lake.bus.alerts.AlertView.Severity;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that can raise an alert. Each rule has one threshold. */
public enum Rule {
    DATABASE_DOWN("minutes", 2, 0, 1440, "The database has been unreachable for %s."),
    QUORUM_LOST("minutes", 1, 0, 1440, "No synchronous standby has confirmed writes for %s."),
    DISK_FILLING("percent", 90, 1, 99, "A disk that the lake uses is at least %s full."),
    BACKUP_OVERDUE("hours", 6, 1, 8760, "The nightly backup is more than %s late."),
    BACKUP_INCOMPLETE("minutes", 1, 0, 10_080, "The latest backup has lacked files for %s."),
    BACKUP_UNVERIFIED("minutes", 1, 0, 10_080, "The last verification of a backup failed %s ago."),
    BACKUP_KEY_UNCONFIRMED("hours", 1, 0, 720, "Backups have needed the unconfirmed recovery key for %s."),
    BACKUP_SINGLE("days", 7, 0, 365, "The lake has had data for %s, and no backup in a second place."),
    ARCHIVE_FAILING("minutes", 15, 0, 1440, "Changes have waited %s to be archived, or base backups have stopped."),
    CERTIFICATE_EXPIRING(
            "days", 14, 1, 365, "The TLS certificate expires within %s, and is in the last fifth of its validity."),
    DEVICE_SILENT("hours", 24, 1, 720, "A device has sent nothing for %s, and for twice its usual silence."),
    LIVE_REJECTS("percent", 20, 1, 100, "At least %s of a device's records of one day were rejected."),
    IMPORT_FAILED("days", 7, 1, 28, "An import failed in the last %s."),
    IMPORT_STUCK("minutes", 30, 1, 1440, "No running import has made progress for %s."),
    IMPORT_REJECTS("percent", 20, 1, 100, "At least %s of an import's records were rejected."),
    CONSUMER_LAGGING("minutes", 60, 1, 10_080, "The map, timeline or charts are %s behind the data."),
    REPLICA_LAGGING("MB", 256, 1, 1_000_000, "A standby has been at least %s behind for 5 minutes."),
    REPLICA_DOWN("minutes", 5, 0, 1440, "A cluster host has not been replicating for %s."),
    SHARD_UNREACHABLE("minutes", 2, 0, 1440, "Another shard has been unreachable for %s."),
    CONNECTION_FAILING("hours", 6, 0, 720, "A connection has been failing for %s, or needs its password again."),
    EXPORT_DUE("days", 1, 0, 365, "A new export of a source has been due for %s.");

    private final String unit;
    private final long standard;
    private final long min;
    private final long max;
    private final String condition;

    Rule(String unit, long standard, long min, long max, String condition) {
        this.unit = unit;
        this.standard = standard;
        this.min = min;
        this.max = max;
        this.condition = condition;
    }

    /** The rule with this {@link #code}. */
    public static Optional<Rule> of(String code) {
        return Stream.of(values()).filter(rule -> rule.code().equals(code)).findFirst();
    }

    /** Its name in the API and the database, such as {@code device-silent}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The unit, default and range of its threshold. */
    public Limits limits() {
        return new Limits(unit, standard, min, max);
    }

    /** When it fires with this threshold, in English. */
    public String condition(long threshold) {
        return condition.replace("%s", AlertText.amount(threshold, unit));
    }

    /** Whether its alerts are kept in the data folder, because they concern one host or an unusable database. */
    public boolean isLocal() {
        return severity() == Severity.CRITICAL || this == CERTIFICATE_EXPIRING;
    }

    /** How urgent its alerts are. */
    public Severity severity() {
        return this == DATABASE_DOWN || this == QUORUM_LOST || this == DISK_FILLING
                ? Severity.CRITICAL
                : Severity.WARNING;
    }
}
