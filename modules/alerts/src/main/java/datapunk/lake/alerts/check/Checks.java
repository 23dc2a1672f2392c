package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.Bus;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Runs the check of a rule. Some checks remember their last result. Blocks; for one thread. */
public final class Checks {
    private final Bus bus;
    private final Queries queries;
    private final ImportChecks imports;
    private final DeviceChecks devices;
    private final ConsumerCheck consumers;
    private final ReplicaChecks replicas;
    private final HostChecks host;
    private final ConnectionCheck connections;
    private final ExportCheck exports;

    /**
     * Checks of this database and host.
     *
     * @param owner whose imports, devices and sources are checked
     */
    public Checks(Bus bus, Queries.Runner reads, Owner owner, Host host) {
        this.bus = bus;
        this.queries = new Queries(reads, Checks.class);
        this.imports = new ImportChecks(queries, owner);
        this.devices = new DeviceChecks(queries, owner);
        this.consumers = new ConsumerCheck(queries);
        this.replicas = new ReplicaChecks(queries);
        this.connections = new ConnectionCheck(queries, owner);
        this.exports = new ExportCheck(bus, owner);
        this.host = new HostChecks(host);
    }

    /**
     * The machine of this process.
     *
     * @param id the ID of its data folder
     * @param folders those whose disks are checked, by purpose, in order of importance
     */
    public record Host(String id, String name, Map<String, Path> folders) {}

    /** The start of the subject of every alert about this host. */
    public String hostPrefix() {
        return host.prefix();
    }

    /**
     * The problems of a rule.
     *
     * @throws FaultException if the database cannot be read
     */
    public Verdict run(Rule rule, long threshold, PartReports reports, Instant now) {
        return switch (rule) {
            case DATABASE_DOWN -> host.databaseDown(reports, Duration.ofMinutes(threshold));
            case QUORUM_LOST -> replicas.quorumLost(reports, Duration.ofMinutes(threshold));
            case DISK_FILLING -> host.disks(threshold);
            case BACKUP_OVERDUE ->
                BackupChecks.nightly(reports, Duration.ofHours(threshold), () -> BackupChecks.hasFailed(bus));
            case BACKUP_INCOMPLETE -> BackupChecks.incomplete(reports, Duration.ofMinutes(threshold));
            case BACKUP_UNVERIFIED -> BackupChecks.unverified(reports, Duration.ofMinutes(threshold));
            case BACKUP_KEY_UNCONFIRMED -> BackupChecks.unconfirmed(reports, Duration.ofHours(threshold));
            case BACKUP_SINGLE -> BackupChecks.single(reports, queries, now.minus(Duration.ofDays(threshold)));
            case ARCHIVE_FAILING -> BackupChecks.archive(reports, Duration.ofMinutes(threshold), now);
            case CERTIFICATE_EXPIRING -> host.certificate(reports, Duration.ofDays(threshold));
            case DEVICE_SILENT -> devices.silent(Duration.ofHours(threshold), now);
            case LIVE_REJECTS -> devices.rejects(threshold, now);
            case IMPORT_FAILED -> imports.failed(Duration.ofDays(threshold), now);
            case IMPORT_STUCK -> imports.stuck(Duration.ofMinutes(threshold));
            case IMPORT_REJECTS -> imports.rejects(threshold, now);
            case CONSUMER_LAGGING -> consumers.lagging(Duration.ofMinutes(threshold));
            case REPLICA_LAGGING -> replicas.lagging(reports, threshold);
            case REPLICA_DOWN -> replicas.down(reports, Duration.ofMinutes(threshold));
            case CONNECTION_FAILING -> connections.findFailing(Duration.ofHours(threshold));
            case EXPORT_DUE -> exports.findDue(threshold, now);
            case SHARD_UNREACHABLE -> ShardCheck.unreachable(reports, Duration.ofMinutes(threshold));
        };
    }
}
