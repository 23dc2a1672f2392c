package datapunk.lake.backup;

import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.Transfer;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.objects.ObjectStore;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/** A finished backup, opened for reading. */
public record Backup(Entry entry, Manifest manifest, Protection protection) {
    /** The folder of the dump. */
    public static final String DATABASE = "database";

    private static final Pattern DUMP_FILE = Pattern.compile(DATABASE + "/\\w[\\w.-]*");

    /**
     * Opens a backup.
     *
     * @param keys asked only if it is encrypted
     * @throws UnreadableException when its manifest is damaged
     * @throws BackupException when the key is another one
     */
    public static Backup open(Entry entry, Supplier<RecoveryKey> keys) throws IOException {
        var protection = new Protection(entry.cover().keyId().map(_ -> keys.get()));
        if (!entry.opensWith(protection.key())) {
            throw new BackupException("This is not the recovery key of " + entry.location()
                    + ". Check it for typing errors, or use the key of the lake that made the backup."
                    + " Nothing was changed.");
        }
        return new Backup(entry, readManifest(entry, protection, Manifest::of), protection);
    }

    /** Opens those of these backups that are sound, and that need this key or none. */
    public static List<Backup> openAll(List<Entry> entries, Optional<RecoveryKey> key) throws IOException {
        List<Backup> opened = new ArrayList<>();
        for (Entry entry : entries) {
            try {
                if (entry.opensWith(key)) {
                    opened.add(open(entry, key::orElseThrow));
                }
            } catch (UnreadableException e) {
                Logger.getLogger(Backup.class.getName())
                        .warning(() -> "event=backup-damaged why=\"" + e.getMessage() + "\"");
            }
        }
        return opened;
    }

    private static <T> T readManifest(Entry entry, Protection protection, Function<JsonObject, T> reader)
            throws IOException {
        String file = entry.name() + "/" + protection.name(Manifest.NAME);
        String location = entry.target().location() + "/" + file;
        var text = new ByteArrayOutputStream();
        try {
            Transfer.copy(() -> protection.open(entry.target().store().open(file)), text, _ -> {});
        } catch (UnreadableException e) {
            throw new UnreadableException(location + " is damaged", e);
        }
        return Manifest.parse(text.toString(StandardCharsets.UTF_8), location, reader);
    }

    /** Where a restore looks for the removal log. */
    public LaterRemovals.Origin origin() {
        return new LaterRemovals.Origin(
                entry.target().store(), protection, manifest.contents().migrations());
    }

    /** Its path or URL. */
    public String location() {
        return entry.location();
    }

    /** When it was begun. */
    public Instant made() {
        return manifest.cover().made();
    }

    /** What it holds beside the database. */
    public Inventory inventory() {
        return manifest.inventory();
    }

    private ObjectStore store() {
        return entry.target().store();
    }

    private String keyOf(String file) {
        return entry.name() + "/" + protection.name(file);
    }

    /** Copies one of its own files, and fails if that is not as the manifest says. */
    private void copy(String file, BackupFile expected, OutputStream target, LongConsumer counter) throws IOException {
        try {
            Transfer.copyChecked(() -> protection.open(store().open(keyOf(file))), expected.sha256(), target, counter);
        } catch (UnreadableException e) {
            throw new UnreadableException(store().location() + "/" + keyOf(file) + " failed verification", e);
        }
    }

    /**
     * Checks the dump, and returns a folder that has it as {@code pg_dump} wrote it.
     *
     * @param scratch where it goes, unless it can be read in place
     */
    public Path fetchDump(Path scratch, LongConsumer counter) throws IOException {
        Optional<Path> inPlace = store().path(entry.name()).filter(_ -> !protection.isEncrypted());
        Files.createDirectories(scratch.resolve(DATABASE));
        for (var file : manifest.files().entrySet()) {
            if (!DUMP_FILE.matcher(file.getKey()).matches()) {
                throw new UnreadableException(location() + "/" + Manifest.NAME + " is damaged", null);
            }
            try (OutputStream out = inPlace.isPresent()
                    ? OutputStream.nullOutputStream()
                    : Files.newOutputStream(scratch.resolve(file.getKey()))) {
                copy(file.getKey(), file.getValue(), out, counter);
            }
        }
        return inPlace.orElse(scratch).resolve(DATABASE);
    }

    /** Whether its own files are sound. In a bucket, only their sizes are compared, which needs no download. */
    public boolean isIntact() throws IOException {
        Map<String, BackupFile> files = new TreeMap<>(manifest.files());
        files.putAll(inventory().extras());
        try {
            for (var file : files.entrySet()) {
                if (entry.target() instanceof BackupFolder) {
                    copy(file.getKey(), file.getValue(), OutputStream.nullOutputStream(), _ -> {});
                } else if (store().find(keyOf(file.getKey()))
                        .filter(stored ->
                                protection.fits(stored.bytes(), file.getValue().bytes()))
                        .isEmpty()) {
                    return false;
                }
            }
            return true;
        } catch (UnreadableException _) {
            return false;
        }
    }

    /** The text of {@link Inventory#SETTINGS} or {@link Inventory#CONNECTIONS_KEY}, if it has that file. */
    public Optional<String> readExtra(String name) throws IOException {
        BackupFile expected = inventory().extras().get(name);
        if (expected == null) {
            return Optional.empty();
        }
        var text = new ByteArrayOutputStream();
        copy(name, expected, text, _ -> {});
        return Optional.of(text.toString(StandardCharsets.UTF_8));
    }

    /** Lists the files that it shares with other backups. The list is checked before any of it is returned. */
    public FileList listFiles() throws IOException {
        BackupFile list = inventory().extras().get(Inventory.LIST);
        if (list == null) {
            return FileList.of(
                    readManifest(entry, protection, json -> Manifest.numbers(json.getJsonObject(Manifest.ORIGINALS)))
                            .entrySet()
                            .stream()
                            .map(original -> ListedFile.stored(original.getKey(), original.getValue(), ""))
                            .toList());
        }
        copy(Inventory.LIST, list, OutputStream.nullOutputStream(), _ -> {});
        return FileList.read(protection.open(store().open(keyOf(Inventory.LIST))));
    }

    /** Copies one of those files. It is {@linkplain UnreadableException unreadable} if it is missing or damaged. */
    public void copyShared(ListedFile file, OutputStream target, LongConsumer counter) throws IOException {
        String key = protection.locate(file.key());
        if (!protection.isShared(key)) {
            throw new UnreadableException("its key is invalid", null);
        }
        Transfer.copyChecked(() -> protection.open(store().open(key)), file.sha256(), target, counter);
    }

    /** Where one of those files can be linked from, if it is in a folder and not encrypted. */
    public Optional<Path> findShared(ListedFile file) {
        String key = protection.locate(file.key());
        return protection.isEncrypted() || !protection.isShared(key) ? Optional.empty() : store().path(key);
    }
}
