package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.recovery.restore.RecoverableRange.Period;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The parts of the managed server's archive that the known recovery keys open. */
final class OpenedArchive {
    private final Path archive;
    private final List<String> keyIds;
    private final Map<Vault, RecoverableRange> ranges = new LinkedHashMap<>();
    private Optional<RecoveryKey> typedKey = Optional.empty();

    /** Lists the periods of one vault. */
    interface Reader {
        RecoverableRange read(Vault vault) throws IOException;
    }

    private OpenedArchive(Path archive) throws IOException {
        this.archive = archive;
        this.keyIds = Vault.listKeyIds(archive);
    }

    /**
     * Opens it with the lake's own key, and asks for another only if the time may be in a part that is still locked.
     *
     * @param time empty for the end of the archive
     */
    static OpenedArchive open(
            Path archive, Optional<RecoveryKey> own, Supplier<RecoveryKey> ask, Optional<Instant> time, Reader reader)
            throws IOException {
        var opened = new OpenedArchive(archive);
        opened.add(Vault.plain(archive), reader);
        if (own.isPresent() && opened.keyIds.contains(own.get().id())) {
            opened.add(Vault.encrypted(archive, own.get()), reader);
        }
        if (!opened.listLocked().isEmpty() && !opened.hasEncryptedPeriod(time.orElse(Instant.MAX))) {
            opened.typedKey = Optional.of(opened.requireFitting(ask.get()));
            opened.add(new Vault(archive, opened.typedKey), reader);
        }
        return opened;
    }

    private void add(Vault vault, Reader reader) throws IOException {
        ranges.put(vault, reader.read(vault));
    }

    private RecoveryKey requireFitting(RecoveryKey key) {
        if (!keyIds.contains(key.id())) {
            throw new BackupException("Wrong recovery key: its ID is " + key.id() + ", but the archive " + archive
                    + " needs the key with the ID " + String.join(" or ", keyIds)
                    + ". Check it for typing mistakes. Nothing was changed.");
        }
        return key;
    }

    private List<String> listLocked() {
        List<String> open = ranges.keySet().stream()
                .flatMap(vault -> vault.key().stream())
                .map(RecoveryKey::id)
                .toList();
        return keyIds.stream().filter(id -> !open.contains(id)).toList();
    }

    private boolean hasEncryptedPeriod(Instant begunBy) {
        return ranges.entrySet().stream()
                .filter(entry -> entry.getKey().key().isPresent())
                .flatMap(entry -> entry.getValue().periods().stream())
                .anyMatch(period -> !period.from().isAfter(begunBy));
    }

    /** The key that the user was asked for. */
    Optional<RecoveryKey> typedKey() {
        return typedKey;
    }

    /** The times that can be recovered. A locked part counts as unreadable. */
    RecoverableRange range() {
        var unreadable = new LinkedHashMap<String, String>();
        ranges.values().forEach(range -> unreadable.putAll(range.unreadable()));
        listLocked()
                .forEach(id -> unreadable.put(
                        id,
                        "It is encrypted with another recovery key (ID " + id
                                + "), which is asked for if you choose an earlier time."));
        List<Period> periods = ranges.values().stream()
                .flatMap(range -> range.periods().stream())
                .sorted(Comparator.comparing(Period::from))
                .toList();
        return new RecoverableRange(archive.toString(), periods, unreadable);
    }

    /** The vault that has a history of {@link #range}. */
    Vault findVault(History history) {
        return ranges.entrySet().stream()
                .filter(entry -> entry.getValue().periods().stream()
                        .anyMatch(period -> period.history().equals(history)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }
}
