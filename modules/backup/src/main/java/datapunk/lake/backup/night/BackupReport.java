package datapunk.lake.backup.night;

import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTimes;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.place.BackupRecords;
import datapunk.lake.backup.tidy.TableFiles;
import datapunk.lake.bus.backup.BackupStatus;
import datapunk.lake.bus.backup.BackupStatus.Activity;
import datapunk.lake.bus.backup.BackupStatus.Concern;
import datapunk.lake.bus.backup.BackupStatus.Summary;
import datapunk.lake.bus.backup.BackupStatus.Verification;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.model.program.CommandName;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges a lake's backups, for the page and for the health of the part {@code backups}. It reads only the data folder. */
final class BackupReport {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm", Locale.ENGLISH);
    private static final double MEGABYTE = 1e6;

    /** For how long a manual backup counts as a second place. */
    private static final Duration MANUAL = Duration.ofDays(31);

    private final BackupConfig config;
    private final BackupState state;
    private final BackupPlaces places;
    private final Optional<BackupTarget> target;
    private final Optional<Listing> second;
    private final Optional<BackupRecords.Manual> manual;
    private final Optional<Verification> verification;
    private final boolean isConfirmed;
    private final boolean isDeclined;

    /** A backup that the lake knows of. */
    private record Known(String location, Manifest manifest) {
        Instant made() {
            return manifest.cover().made();
        }
    }

    BackupReport(BackupConfig config, BackupState state) {
        this.config = config;
        this.state = state;
        places = config.places();
        target = places.findSecond();
        second = state.findSecond(target);
        manual = places.records().findManual();
        verification = places.records().findVerification();
        isConfirmed = places.keys().findConfirmed().isPresent();
        isDeclined = target.isEmpty() && BackupChoices.read(places.data()).declined();
    }

    private static Stream<Known> known(Optional<Listing> listing) {
        return listing.stream()
                .flatMap(found -> found.readable().stream())
                .map(backup -> new Known(backup.location(), backup.manifest()));
    }

    private Stream<Known> outside() {
        return Stream.concat(
                known(second),
                manual.stream()
                        .map(last -> new Known(last.location(), last.manifest()))
                        .filter(last -> BackupTimes.isPlausible(last.made())
                                && last.made().plus(MANUAL).isAfter(Instant.now())));
    }

    private static Optional<Known> newest(Stream<Known> backups) {
        return backups.min(Comparator.comparing(Known::made, BackupTimes.newestFirst()));
    }

    /** The newest backup if it lacks files, or else the newest that read the folders: a later one cannot make up for it. */
    private Optional<Known> findIncomplete() {
        List<Known> all = Stream.concat(outside(), known(state.local())).toList();
        return Stream.of(
                        newest(all.stream()),
                        newest(all.stream()
                                .filter(backup ->
                                        backup.manifest().inventory().folders().read())))
                .flatMap(Optional::stream)
                .filter(backup -> !backup.manifest().inventory().isComplete())
                .findFirst();
    }

    private boolean isResponsible() {
        return config.isNightly() && !state.isElsewhere().orElse(false);
    }

    private Optional<String> findProblem() {
        return second.or(() -> state.local().filter(_ -> target.isEmpty()))
                .flatMap(Listing::problem)
                .map(why -> "Backups are unavailable. " + why)
                .or(state::problem);
    }

    private Map<Concern, String> findConcerns() {
        Map<Concern, String> concerns = new EnumMap<>(Concern.class);
        findProblem().filter(_ -> isResponsible()).ifPresent(problem -> concerns.put(Concern.FAILED, problem));
        verification.ifPresent(last -> last.problem()
                .ifPresent(problem -> concerns.put(
                        Concern.UNVERIFIED, "The verification of " + last.location() + " failed. " + problem)));
        findIncomplete()
                .ifPresent(backup -> concerns.put(
                        Concern.INCOMPLETE, backup.manifest().inventory().gaps().describe()));
        String confirm =
                " Confirm the recovery key in Settings › Backup, or with: " + CommandName.with("backup --confirm-key");
        if (second.filter(listing -> places.isUnencrypted(listing.target(), listing.entries()))
                .isPresent()) {
            concerns.put(Concern.UNENCRYPTED, "The nightly backups are not encrypted yet." + confirm);
        } else if (!isConfirmed && target.isPresent() && config.isNightly()) {
            concerns.put(Concern.UNCONFIRMED, "Backups to " + target.get().location() + " have not begun." + confirm);
        } else if (isEncryptedUnconfirmed()) {
            concerns.put(Concern.UNCONFIRMED, "A backup was encrypted with a key that you may not have." + confirm);
        }
        if (config.isNightly() && !isDeclined && outside().findAny().isEmpty()) {
            concerns.put(
                    Concern.SINGLE,
                    target.isPresent()
                            ? "The second place has no backup yet."
                            : "No backup is outside the data folder. Choose a second place in Settings › Backup.");
        }
        return concerns;
    }

    private boolean isEncryptedUnconfirmed() {
        return !isConfirmed
                && manual.flatMap(last -> last.manifest().cover().keyId()).isPresent();
    }

    BackupStatus status(Optional<Activity> running) {
        return new BackupStatus(
                target.map(place -> new BackupStatus.Place(place.location(), places.isSecondConfigured())),
                isDeclined,
                config.isNightly(),
                isConfirmed,
                findIncomplete()
                        .or(() -> newest(outside()))
                        .or(() -> newest(known(state.local())))
                        .map(BackupReport::summarise),
                verification,
                running,
                findProblem(),
                List.copyOf(findConcerns().keySet()));
    }

    private static Summary summarise(Known backup) {
        Manifest manifest = backup.manifest();
        Inventory inventory = manifest.inventory();
        return new Summary(
                backup.location(),
                backup.made(),
                manifest.cover().keyId().isPresent(),
                manifest.bytes() + inventory.bytes(),
                manifest.contents().fixes(),
                inventory.stored().files(),
                inventory.inPlace().files(),
                inventory.folders().leftOut(),
                inventory.gaps().files(),
                inventory.gaps().examples(),
                inventory.gaps().unlocatedImports(),
                inventory.extras().containsKey(Inventory.SETTINGS));
    }

    Report health() {
        Map<Concern, String> concerns = findConcerns();
        List<Known> nightly = known(
                        second.filter(listing -> !listing.readable().isEmpty()).or(state::local))
                .toList();
        List<String> sentences = new ArrayList<>(List.of(describe(nightly)));
        sentences.addAll(concerns.values());
        Optional<String> untidy = TableFiles.findProblem(places.data());
        untidy.ifPresent(sentences::add);
        if (!isResponsible()) {
            sentences.add(
                    config.isNightly()
                            ? "Another process of this lake makes the backups."
                            : "Nightly backups are off (lake.backup.keep is 0).");
            findProblem().ifPresent(sentences::add);
        } else if (concerns.isEmpty()) {
            sentences.add("The next backup runs at night if data has changed.");
        }
        newest(outside())
                .flatMap(last -> last.manifest().inventory().folders().describeOutlived())
                .ifPresent(sentences::add);
        findProof().ifPresent(time -> sentences.add("Last verified on " + format(time) + "."));
        return new Report(
                "backups",
                concerns.isEmpty() && untidy.isEmpty() ? Status.UP : Status.DEGRADED,
                String.join(" ", sentences),
                measure(nightly, concerns.keySet()));
    }

    private Optional<Instant> findProof() {
        return verification.filter(last -> last.problem().isEmpty()).map(Verification::time);
    }

    private static String format(Instant time) {
        return TIME.withZone(ZoneId.systemDefault()).format(time);
    }

    private static long sumBytes(List<Known> backups) {
        return backups.stream().mapToLong(backup -> backup.manifest().bytes()).sum();
    }

    private String describe(List<Known> backups) {
        if (backups.isEmpty()) {
            return manual.map(last -> "A manual backup from "
                            + format(last.manifest().cover().made()) + " is in " + last.target() + ".")
                    .orElse("No backups yet.");
        }
        return String.format(
                Locale.ROOT,
                "%d %s (%,.0f MB), the latest from %s.",
                backups.size(),
                backups.size() == 1 ? "backup" : "backups",
                Math.ceil((double) sumBytes(backups) / MEGABYTE),
                format(backups.getFirst().made()));
    }

    private List<Metric> measure(List<Known> backups, Set<Concern> concerns) {
        Inventory.Gaps gaps = findIncomplete()
                .map(backup -> backup.manifest().inventory().gaps())
                .orElse(Inventory.Gaps.NONE);
        boolean isUnconfirmed = isEncryptedUnconfirmed() || concerns.contains(Concern.UNENCRYPTED);
        List<Metric> metrics = new ArrayList<>(List.of(
                Metric.of("lake_backups", backups.size()),
                Metric.of("lake_backups_bytes", (double) sumBytes(backups)),
                Metric.of("lake_backups_outside_data_folder", (double)
                        outside().distinct().count()),
                Metric.of("lake_backup_missing_files", (double) (gaps.files() + gaps.unlocatedImports())),
                Metric.of("lake_backup_verify_failed", concerns.contains(Concern.UNVERIFIED) ? 1 : 0),
                Metric.of("lake_backup_key_unconfirmed", isUnconfirmed ? 1 : 0),
                Metric.of("lake_backup_second_place_missing", concerns.contains(Concern.SINGLE) ? 1 : 0)));
        newest(backups.stream())
                .ifPresent(last -> metrics.add(Metric.of("lake_backup_last_timestamp_seconds", (double)
                        last.made().getEpochSecond())));
        findProof()
                .ifPresent(time -> metrics.add(
                        Metric.of("lake_backup_verified_timestamp_seconds", (double) time.getEpochSecond())));
        if (isResponsible()) { // only this process knows whether a backup was skipped because nothing had changed
            metrics.add(Metric.of(
                    "lake_backup_overdue_seconds", (double) state.overdue().toSeconds()));
        }
        state.isElsewhere().ifPresent(isElsewhere -> metrics.add(Metric.of("lake_backup_leader", isElsewhere ? 0 : 1)));
        return metrics;
    }
}
