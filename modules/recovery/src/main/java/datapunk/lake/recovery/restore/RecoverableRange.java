package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.recovery.archive.BaseBackup;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The times that can be recovered.
 *
 * @param periods oldest first
 * @param unreadable the error of each damaged part of the archive
 */
public record RecoverableRange(String location, List<Period> periods, Map<String, String> unreadable) {
    public RecoverableRange {
        periods = List.copyOf(periods);
        unreadable = Map.copyOf(unreadable);
    }

    /**
     * One uninterrupted period.
     *
     * @param until when its last WAL was archived, which is shortly after its last commit; empty if it has not ended
     */
    public record Period(History history, Instant from, Optional<Instant> until) {
        /** Its start and end in this zone. */
        public String describe(ZoneId zone) {
            return RecoveryTarget.format(from, zone) + " to "
                    + until.map(end -> "about " + RecoveryTarget.format(end, zone))
                            .orElse("now");
        }
    }

    /** Reads it; {@code current} tells whether a history is that of the database in use. */
    public static RecoverableRange read(PgBackRest archive, Predicate<History> current) {
        if (archive.folder().filter(Files::notExists).isPresent()) {
            throw new BackupException(
                    "The archive folder " + archive.location() + " does not exist. Connect its disk, and try again.");
        }
        PgBackRest.Catalogue catalogue = archive.catalogue();
        List<Period> periods = catalogue.histories().stream()
                .filter(history -> !history.backups().isEmpty())
                .map(history -> {
                    Instant from = history.backups().getFirst().finished();
                    return new Period(
                            history,
                            from,
                            current.test(history)
                                    ? Optional.empty()
                                    : archive.lastArchived(history)
                                            .filter(from::isBefore)
                                            .or(() -> Optional.of(from)));
                })
                .sorted(Comparator.comparing(Period::from))
                .toList();
        return new RecoverableRange(archive.location(), periods, catalogue.unreadable());
    }

    /** The history that was in use at the target. Whether its WAL reaches that far shows only in the replay. */
    History choose(RecoveryTarget target, Instant now) {
        if (periods.isEmpty()) {
            throw new BackupException("The archive " + location + " has no base backup, so nothing can be recovered"
                    + " from it. Check that its disk is connected. The running lake makes the first base backup."
                    + damage());
        }
        Instant time = target.time().orElse(Instant.MAX);
        if (target.time().isPresent() && time.isAfter(now)) {
            throw refusal(target, "That is in the future.", "Check the time zone, or use --to latest.");
        }
        return periods.stream()
                .filter(period -> !period.from().isAfter(time))
                .max(Comparator.comparing((Period period) -> period.until().isEmpty())
                        .thenComparing(Period::from))
                .orElseThrow(() -> refusal(
                        target,
                        "That is before the oldest base backup.",
                        "Choose a later time, or restore a backup from: " + CommandName.with("backup --list")))
                .history();
    }

    /** The backups from which a history can be replayed to the target, newest first. */
    static List<BaseBackup> before(History history, RecoveryTarget target) {
        return history.backups().reversed().stream()
                .filter(backup -> !backup.finished().isAfter(target.time().orElse(Instant.MAX)))
                .toList();
    }

    BackupException refusal(RecoveryTarget target, String why, String fix) {
        String valid =
                periods.stream().map(period -> period.describe(target.zone())).collect(Collectors.joining(", and "));
        return new BackupException("Cannot recover to " + target.describe() + ". " + why + " The archive covers "
                + valid + "." + damage() + " Nothing was changed. " + fix);
    }

    private String damage() {
        return unreadable.values().stream()
                .map(error -> " A part of it is unreadable: " + error)
                .collect(Collectors.joining());
    }
}
