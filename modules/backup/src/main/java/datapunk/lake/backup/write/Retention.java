package datapunk.lake.backup.write;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.Reason;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which automatic backups are kept. Those that somebody asked for always are.
 *
 * @param days the number of daily states; 0 if no nightly backups are made, and none are deleted
 * @param weeks the number of weekly states before those
 */
public record Retention(int days, int weeks) {
    /** How long an unencrypted backup stays beside an encrypted one that replaces it. */
    private static final Duration UNENCRYPTED = Duration.ofDays(30);

    /** How long the lake keeps a copy that it has made as a way back. */
    public static final Duration SAFETY_COPIES = Duration.ofDays(30);

    /** Whether a backup is a safety copy that has had its time. */
    public static boolean isExpired(Backup backup, Instant now) {
        return backup.manifest().cover().reason().isSafetyCopy()
                && backup.made().plus(SAFETY_COPIES).isBefore(now);
    }

    /** Those that are no longer needed, of these backups, newest first. */
    public List<Backup> findSurplus(List<Backup> all, Instant now, ZoneId zone) {
        Set<Backup> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<LocalDate> keptDays = new HashSet<>();
        Set<LocalDate> keptWeeks = new HashSet<>();
        int weekly = 0;
        for (Backup night : select(all, Reason.NIGHT).toList()) {
            LocalDate day = LocalDate.ofInstant(night.made(), zone);
            boolean isDaily = days == 0 || (keptDays.size() < days && keptDays.add(day));
            boolean isNewWeek = keptWeeks.add(day.with(DayOfWeek.MONDAY));
            if (isDaily || (isNewWeek && weekly++ < weeks)) {
                kept.add(night);
            }
        }
        select(all, Reason.NIGHT)
                .filter(night -> night.inventory().isComplete())
                .findFirst()
                .ifPresent(kept::add);
        select(all, Reason.UPDATE).findFirst().ifPresent(kept::add);
        select(all, Reason.RESTORE).forEach(kept::add);
        // An expired one stays while nightly backups are wanted and none has followed it, because it is the last one.
        kept.removeIf(backup -> isExpired(backup, now)
                && (days == 0
                        || all.stream()
                                .anyMatch(other -> other.made().isAfter(backup.made()) && !isExpired(other, now))));
        kept.removeIf(backup -> isReplacedByEncrypted(backup, all));
        return all.stream()
                .filter(backup -> backup.manifest().cover().reason() != Reason.REQUEST && !kept.contains(backup))
                .toList();
    }

    private static Stream<Backup> select(List<Backup> all, Reason reason) {
        return all.stream().filter(backup -> backup.manifest().cover().reason() == reason);
    }

    private static boolean isReplacedByEncrypted(Backup backup, List<Backup> all) {
        return !backup.protection().isEncrypted()
                && all.stream()
                        .anyMatch(other -> other.protection().isEncrypted()
                                && other.inventory().isComplete()
                                && other.entry()
                                        .target()
                                        .location()
                                        .equals(backup.entry().target().location())
                                && other.made().isAfter(backup.made().plus(UNENCRYPTED)));
    }
}
