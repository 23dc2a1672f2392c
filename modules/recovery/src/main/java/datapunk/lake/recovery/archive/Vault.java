package datapunk.lake.recovery.archive;

import datapunk.lake.backup.key.RecoveryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of pgBackRest's repositories in the managed server's archive. A repository has one cipher, so the archive's own
 * folder holds the unencrypted periods, and a subfolder {@code key-ID} those of each recovery key.
 *
 * @param archive the folder that {@code lake.recovery.archive} names
 */
public record Vault(Path archive, Optional<RecoveryKey> key) {
    private static final String PREFIX = "key-";
    private static final Pattern ENCRYPTED = Pattern.compile(PREFIX + "[0-9a-f]+");

    /** The one without encryption. */
    public static Vault plain(Path archive) {
        return new Vault(archive, Optional.empty());
    }

    /** The one of this key. */
    public static Vault encrypted(Path archive, RecoveryKey key) {
        return new Vault(archive, Optional.of(key));
    }

    /** The IDs of the keys with which periods in an archive are encrypted. */
    public static List<String> listKeyIds(Path archive) throws IOException {
        if (!Files.isDirectory(archive)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(archive)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(ENCRYPTED.asMatchPredicate())
                    .map(name -> name.substring(PREFIX.length()))
                    .sorted()
                    .toList();
        }
    }

    /** The repository's folder. */
    public Path folder() {
        return key.map(known -> archive.resolve(PREFIX + known.id())).orElse(archive);
    }

    /** Whether it has a stanza; false if it cannot be read, which must not keep the lake from starting. */
    public boolean isUsed() {
        String[] stanzas = folder().resolve("backup").toFile().list();
        return stanzas != null && Stream.of(stanzas).anyMatch(name -> name.startsWith("lake-"));
    }

    /** The variables that make pgBackRest use it, whatever its configuration says. Other users cannot read them. */
    public Map<String, String> environment() {
        String path = "PGBACKREST_REPO1_PATH";
        String cipher = "PGBACKREST_REPO1_CIPHER_TYPE";
        return key.map(known -> Map.of(
                        path,
                        folder().toString(),
                        cipher,
                        ArchiveConfig.CIPHER,
                        "PGBACKREST_REPO1_CIPHER_PASS",
                        known.text()))
                .orElse(Map.of(path, folder().toString(), cipher, "none"));
    }
}
