package datapunk.lake.backup.key;

import datapunk.lake.backup.files.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The recovery key in a data folder. It is created when it is first shown, as {@code backup.key.unconfirmed}, and renamed
 * to {@code backup.key} when the user has typed it back. A key that exists has therefore been shown.
 *
 * @param data the data folder
 */
public record KeyFile(Path data) {

    private Path confirmed() {
        return data.resolve("backup.key");
    }

    private Path unconfirmed() {
        return data.resolve("backup.key.unconfirmed");
    }

    /** The key, if the user has confirmed it. */
    public Optional<RecoveryKey> findConfirmed() {
        return read(confirmed());
    }

    /** The key, if there is one. It is for decrypting; only a confirmed one, or one just shown, may encrypt. */
    public Optional<RecoveryKey> find() {
        Optional<RecoveryKey> shown = read(unconfirmed()); // first, because it may be renamed meanwhile
        return findConfirmed().or(() -> shown);
    }

    /** The key, which is created if there is none. The caller must show it to the user. */
    public RecoveryKey show() {
        if (find().isEmpty()) {
            create(unconfirmed(), RecoveryKey.generate());
        }
        return find().orElseThrow();
    }

    /** Confirms the key if this is it, and returns whether it is. */
    public boolean confirm(RecoveryKey typed) {
        boolean isRight = find().equals(Optional.of(typed));
        if (isRight) {
            adopt(typed);
        }
        return isRight;
    }

    /**
     * Makes a key that the user has typed the confirmed one, unless there is one already. Another unconfirmed key is kept
     * as {@code backup.key.ID}, because backups may have been made with it.
     */
    public void adopt(RecoveryKey typed) {
        create(confirmed(), typed);
        read(unconfirmed())
                .filter(other -> !findConfirmed().equals(Optional.of(other)))
                .ifPresent(other -> create(data.resolve("backup.key." + other.id()), other));
        try {
            Files.deleteIfExists(unconfirmed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<RecoveryKey> read(Path file) {
        try {
            return Optional.of(RecoveryKey.parse(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .orElseThrow(() -> new IOException(file + " is damaged. Write your recovery key into it.")));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Writes a file that only its owner can read. If another process is faster, that one's key stays. */
    private void create(Path file, RecoveryKey key) {
        try {
            Path fresh = PrivateFile.create(data, key.text() + "\n");
            try {
                Files.createLink(file, fresh);
            } catch (FileAlreadyExistsException _) {
                return;
            } finally {
                Files.delete(fresh);
            }
            try (var names = FileChannel.open(data)) {
                names.force(true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
