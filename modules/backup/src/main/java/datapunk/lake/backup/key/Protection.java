package datapunk.lake.backup.key;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How the files of a backup are named and stored: as they are, or encrypted.
 *
 * @param key empty if they are not encrypted
 */
public record Protection(Optional<RecoveryKey> key) {
    /** No encryption. */
    public static final Protection NONE = new Protection(Optional.empty());

    /** The folder of the files that all backups at a destination share. */
    private static final String ORIGINALS = "originals/";

    private static final String SUFFIX = ".gpg";
    private static final int FOLDERS = 256;
    private static final Pattern ENCRYPTED =
            Pattern.compile("originals/key-[0-9a-f]{8}/[0-9a-f]{2}/[0-9a-f]{64}\\.gpg");

    /** {@code ACCOUNT/SHA-256}, or {@code SHA-256/NAME} from a lake before schema 28. */
    private static final Pattern PLAIN = Pattern.compile("originals/([0-9]{1,9}/[0-9a-f]{64}|[0-9a-f]{64}/[^/]+)");

    /** Encryption with this key. */
    public static Protection of(RecoveryKey key) {
        return new Protection(Optional.of(key));
    }

    /** Whether files are encrypted. */
    public boolean isEncrypted() {
        return key.isPresent();
    }

    /** The {@linkplain RecoveryKey#id() ID} of the key. */
    public Optional<String> keyId() {
        return key.map(RecoveryKey::id);
    }

    /** The name under which one of a backup's own files is stored. */
    public String name(String file) {
        return isEncrypted() ? file + SUFFIX : file;
    }

    /** Where the shared file with this key is. Each recovery key has a folder, so that no lake deletes another's files. */
    public String locate(String originalKey) {
        return key.map(secret -> {
                    String name = secret.disguise(originalKey);
                    return ORIGINALS + "key-" + secret.id() + "/" + name.substring(0, 2) + "/" + name + SUFFIX;
                })
                .orElse(ORIGINALS + originalKey);
    }

    /** Prefixes that have all shared files between them, so that they can be listed in parts. */
    public List<String> sharedPrefixes() {
        return keyId().map(id -> IntStream.range(0, FOLDERS)
                        .mapToObj(folder ->
                                ORIGINALS + "key-" + id + "/" + HexFormat.of().toHexDigits((byte) folder) + "/")
                        .toList())
                .orElse(IntStream.range(0, 16)
                        .mapToObj(digit -> ORIGINALS + Integer.toHexString(digit))
                        .toList());
    }

    /** Whether an object below one of those prefixes is a shared file, and not somebody else's. */
    public boolean isShared(String objectKey) {
        return (isEncrypted() ? ENCRYPTED : PLAIN).matcher(objectKey).matches();
    }

    /** Whether a stored file of this size can hold that many bytes. */
    public boolean fits(long storedBytes, long bytes) {
        return isEncrypted() ? storedBytes > bytes : storedBytes == bytes;
    }

    /** Creates or replaces a stored file. */
    public OutputStream create(Path file) throws IOException {
        return wrap(Files.newOutputStream(file));
    }

    /** Stores what is written to the result in {@code out}, which is closed with it. */
    public OutputStream wrap(OutputStream out) throws IOException {
        return key.isPresent() ? OpenPgp.encrypt(out, key.get()) : out;
    }

    /** The content of a stored file. {@code stored} is closed with it, or after a failure. */
    public InputStream open(InputStream stored) throws IOException {
        try {
            return key.isPresent() ? OpenPgp.decrypt(stored, key.get()) : stored;
        } catch (IOException e) {
            stored.close();
            throw e;
        }
    }
}
