package datapunk.lake.alerts.rule;

import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.alerts.AlertView.Text;
import datapunk.lake.model.program.CommandName;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The English text of an alert, for notifications and the command line. The web interface has its own. */
public final class AlertText {
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm z", Locale.ENGLISH);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);

    private AlertText() {}

    /** The text for these facts. */
    public static Text of(Rule rule, AlertParameters facts) {
        Text template = rule.isLocal() ? hostTemplate(rule, facts) : lakeTemplate(rule, facts);
        return new Text(fill(template.title(), facts), fill(template.detail(), facts), fill(template.advice(), facts));
    }

    /** A time in the server's zone. */
    public static String time(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    static String amount(long number, String unit) {
        String noun = number == 1 ? unit.replaceFirst("s$", "") : unit;
        return String.format(Locale.ROOT, "%,d%s", number, unit.equals("percent") ? "%" : " " + noun);
    }

    private static Text hostTemplate(Rule rule, AlertParameters facts) {
        return switch (rule) {
            case DATABASE_DOWN ->
                new Text(
                        "The database is unreachable from {host}",
                        "The lake cannot read or store data. Imports wait, and devices get errors.",
                        "Check PostgreSQL, its disk and the network. For details, run: {lake} doctor");
            case QUORUM_LOST ->
                new Text(
                        "The database has lost its quorum",
                        "No synchronous standby confirms writes, so they are refused. Reads still work.",
                        "Start or reconnect a standby. In a cluster, run: {lake} cluster status");
            case DISK_FILLING ->
                new Text(
                        "The disk of the {folder} folder on {host} is {percent}% full",
                        "{free_mb} MB is free. Imports and backups stop when it is full.",
                        "Free up space, or move the folder to a larger disk.");
            default ->
                new Text(
                        "The TLS certificate of {host} "
                                + (facts.numbers().containsKey("hours_left") ? "expires soon" : "has expired"),
                        facts.numbers().containsKey("hours_left")
                                ? "It is valid for " + validity(facts)
                                        + ". After that, browsers and devices cannot connect."
                                : "Browsers and devices cannot connect.",
                        "Renew the file in lake.tls.certificate. The lake loads it without a restart.");
        };
    }

    private static String validity(AlertParameters facts) {
        long hours = facts.numbers().getOrDefault("hours_left", 0L);
        return hours < 48 ? "less than " + amount(hours + 1, "hours") : amount(hours / 24, "more days");
    }

    private static Text lakeTemplate(Rule rule, AlertParameters facts) {
        return switch (rule) {
            case DEVICE_SILENT ->
                new Text(
                        "{name} has stopped sending",
                        "Its last message arrived on {last}.",
                        "Open its app, and check the connection, the location permission and battery saving. If you no"
                                + " longer use it, run: {lake} devices revoke {device}");
            case LIVE_REJECTS ->
                new Text(
                        "Many records from {name} are rejected",
                        "{rejected} of {total} records of one day were rejected.",
                        "Check the device's clock and settings. For the reasons, run: {lake} devices journals {device}");
            case IMPORT_FAILED ->
                new Text(
                        "An import has failed",
                        "It started on {started}.",
                        "Import the files again, or undo the import. For the cause, run: {lake} imports {import}");
            case IMPORT_STUCK ->
                new Text(
                        "An import is stuck",
                        "It started on {started}, and is making no progress.",
                        "Check the free disk space, and that its files are readable. For details, run: {lake} status");
            case IMPORT_REJECTS ->
                new Text(
                        "An import rejected many records",
                        "{rejected} of {total} records were rejected.",
                        "Re-read it with other read options, or undo it. For the reasons, run: {lake} imports {import}");
            case CONSUMER_LAGGING ->
                new Text(
                        "Derived data is out of date: {consumer}",
                        "Recent data is stored, but has not been processed.",
                        "Look for event=consumer-failed in the log, and restart the lake. For details, run: {lake} status");
            default -> backupTemplate(rule, facts);
        };
    }

    private static Text backupTemplate(Rule rule, AlertParameters facts) {
        return switch (rule) {
            case BACKUP_OVERDUE ->
                new Text(
                        "The nightly backup is overdue",
                        facts.texts().containsKey("last") ? "The latest backup is from {last}." : "There is no backup.",
                        "Check that its disk or bucket is available and has space. For the cause, run: {lake} status");
            case ARCHIVE_FAILING ->
                new Text(
                        facts.numbers().containsKey("waiting_mb") ? "Archiving is failing" : "Base backups are failing",
                        facts.numbers().containsKey("waiting_mb")
                                ? "{waiting_mb} MB of changes are waiting, and will fill the database's disk."
                                : "The archive has no base backup from the last two days.",
                        "Check that the archive is available and has space. For the cause, run: {lake} status");
            case BACKUP_INCOMPLETE ->
                new Text(
                        "The latest backup is incomplete",
                        "It lacks " + amount(facts.numbers().getOrDefault("files", 0L), "files")
                                + " that could not be read.",
                        "Connect their disk, or leave their folder out. Settings › Backup lists them.");
            case BACKUP_UNVERIFIED ->
                new Text(
                        "A backup could not be verified",
                        "It may be damaged, so a restore could fail.",
                        "Make a new backup and verify it. For the cause, run: {lake} status");
            case BACKUP_KEY_UNCONFIRMED ->
                new Text(
                        "The recovery key is not confirmed",
                        "Without a copy of it, encrypted backups cannot be restored.",
                        "Save and confirm it in Settings › Backup, or run: {lake} backup --confirm-key");
            case BACKUP_SINGLE ->
                new Text(
                        "Your data is on one disk only",
                        "If that disk fails, the data and its backups are lost.",
                        "In Settings › Backup, choose another disk or a bucket, or decline a second place.");
            default -> peerTemplate(rule, facts);
        };
    }

    private static Text peerTemplate(Rule rule, AlertParameters facts) {
        return switch (rule) {
            case REPLICA_LAGGING ->
                new Text(
                        "Standby {standby} is lagging",
                        "It is {lag_mb} MB behind the primary.",
                        "Check its disk, load and network.");
            case CONNECTION_FAILING ->
                new Text(
                        facts.texts().containsKey("member")
                                ? "A connection of {member} is failing"
                                : "The connection {name} is failing",
                        "New emails, appointments or contacts may be missing.",
                        "Its account sees the cause in Settings, under Connections.");
            case EXPORT_DUE ->
                new Text(
                        facts.numbers().getOrDefault("total", 1L) == 1
                                ? "A new export of {names} is due"
                                : "New exports of {total} sources are due",
                        "Recent records of {names} may be missing. The reminder was set for {due}.",
                        "Import a new export. The Sources page says how to get one. If you no longer use a source, run:"
                                + " {lake} sources end NAME");
            case SHARD_UNREACHABLE ->
                new Text(
                        "Shard {shard} is unreachable",
                        "Its accounts cannot be used or managed from this shard.",
                        "Start that lake, or check the network and its certificate. For the cause, run: {lake} shard status");
            default ->
                new Text(
                        "Host {standby} is not replicating",
                        "The cluster has one copy of the data fewer.",
                        "Start or reconnect the host. For details, run: {lake} cluster status");
        };
    }

    private static String fill(String template, AlertParameters facts) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), facts)));
    }

    private static String value(String name, AlertParameters facts) {
        Long number = facts.numbers().get(name);
        if (number != null) {
            return String.format(Locale.ROOT, "%,d", number);
        }
        String text = facts.texts().getOrDefault(name, "");
        return switch (name) {
            case "lake" -> CommandName.withoutDirectories();
            case "import" -> text.substring(0, text.indexOf('-'));
            case "last", "started" -> time(Instant.parse(text));
            case "due" -> DAY.format(LocalDate.parse(text));
            default -> UNPRINTABLE.matcher(text).replaceAll(" ");
        };
    }
}
