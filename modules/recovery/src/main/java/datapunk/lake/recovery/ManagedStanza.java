package datapunk.lake.recovery;

import datapunk.lake.backup.DurableFiles;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PostgresFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * The name of a stanza of the managed server. Whenever a database starts to archive, also after a restore or a pause,
 * it gets a new stanza. So a stanza has no gaps and no branches, and each past moment belongs to at most one.
 *
 * @param paths a hash of where the server and the archive are; if either moves, the stanza ends
 * @param folderId the id of the data folder, by which imports find their originals
 */
public record ManagedStanza(Instant created, String paths, String folderId) {
    private static final Logger LOG = Logger.getLogger(ManagedStanza.class.getName());
    private static final Pattern NAME = Pattern.compile("lake-(\\d{8}T\\d{9}Z)-([0-9a-f]{8})-([\\w-]*)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'").withZone(ZoneOffset.UTC);

    /** The first such name in a text. */
    public static Optional<ManagedStanza> find(String text) {
        return NAME.matcher(text)
                .results()
                .findFirst()
                .map(name -> new ManagedStanza(TIME.parse(name.group(1), Instant::from), name.group(2), name.group(3)));
    }

    /** The stanza into which a server archives. */
    public static Optional<ManagedStanza> of(PostgresFolder server) throws IOException {
        String parameters = String.join("\n", server.parameters());
        return find(parameters.substring(parameters.lastIndexOf("--stanza=") + 1));
    }

    /** Its name in pgBackRest. */
    public String name() {
        return "lake-" + TIME.format(created) + "-" + paths + "-" + folderId.replaceAll("[^\\w-]", "");
    }

    /** Deletes the stanzas that were replaced and last written before the retention period. */
    static void expire(PgBackRest archive, String inUse, Instant now) throws IOException {
        Optional<Vault> vault = archive.vault();
        if (vault.isEmpty() || find(inUse).isEmpty()) {
            return;
        }
        Instant limit = now.minus(Duration.ofDays(archive.days()));
        List<History> histories = archive.catalogue().histories();
        Instant newest = findNewestBefore(limit, histories);
        delete(
                archive,
                histories,
                limit,
                stanza -> stanza.created().isBefore(newest) && !stanza.name().equals(inUse));

        Vault plain = Vault.plain(vault.get().archive());
        if (vault.get().key().isPresent() && plain.isUsed()) {
            // The stanza that was in use when the key was confirmed has the same name in both vaults.
            boolean superseded = histories.stream()
                    .flatMap(history -> history.backups().stream())
                    .anyMatch(backup -> backup.finished().isBefore(limit));
            PgBackRest unencrypted = archive.open(plain);
            List<History> older = unencrypted.catalogue().histories();
            Instant replaced = superseded ? Instant.MAX : findNewestBefore(limit, older);
            delete(unencrypted, older, limit, stanza -> stanza.created().isBefore(replaced));
        }
    }

    private static Instant findNewestBefore(Instant limit, List<History> histories) {
        return histories.stream()
                .flatMap(history -> find(history.stanza()).stream())
                .map(ManagedStanza::created)
                .filter(limit::isAfter)
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
    }

    private static void delete(
            PgBackRest archive, List<History> histories, Instant limit, Predicate<ManagedStanza> isReplaced)
            throws IOException {
        Path folder = archive.folder().orElseThrow();
        Path expired = folder.resolve("lake-expired");
        DurableFiles.delete(expired);
        for (History history : histories) {
            if (find(history.stanza()).filter(isReplaced).isPresent()
                    && archive.lastArchived(history).map(limit::isAfter).orElse(true)) {
                // Renamed first, so that an interruption leaves no partial stanza.
                for (String part : List.of("backup", "archive")) {
                    DurableFiles.move(
                            folder.resolve(part).resolve(history.stanza()),
                            Files.createDirectories(expired).resolve(part));
                }
                DurableFiles.delete(expired);
                LOG.info(() -> "event=stanza-expired name=" + history.stanza());
            }
        }
    }
}
