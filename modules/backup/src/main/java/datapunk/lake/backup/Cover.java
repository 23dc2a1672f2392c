package datapunk.lake.backup;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * What anyone can read about a backup, also without its key.
 *
 * @param made when it was begun
 * @param version of the program that made it
 * @param commit from which that program was built; versions before 0.2.0 did not record it
 * @param keyId of the recovery key, if it is encrypted
 */
public record Cover(Instant made, Reason reason, String version, Optional<String> commit, Optional<String> keyId) {
    /**
     * The format that this version writes, and the newest that it reads. Format 1 has no number in its manifest and holds
     * the whole database; format 2 holds the lake's schema; format 3 has a list of files, and may be encrypted.
     */
    static final int FORMAT = 3;

    /** Names the program that made the backup, as in {@code 0.2.0, commit 16f13d96}. */
    public String describeProgram() {
        return describeProgram(version, commit);
    }

    private static String describeProgram(String version, Optional<String> commit) {
        return version + commit.map(known -> ", commit " + known).orElse("");
    }

    /** The whole {@code manifest.json} of an encrypted backup, and the start of any other. */
    public JsonObject json() {
        var json = new JsonObject()
                .put("about", "A Datapunk Lake backup. To restore it, pass this folder to the restore command.")
                .put("format", FORMAT)
                .put("made", made.toString())
                .put("reason", reason.name())
                .put("version", version)
                .put("commit", commit.orElse(null));
        keyId.ifPresent(id -> json.put("keyId", id)
                .put("encryption", "OpenPGP. Open any .gpg file with gpg -d; the passphrase is the recovery key."));
        return json;
    }

    static Cover of(JsonObject json) {
        long format = json.getLong("format", 1L);
        Optional<String> commit = Optional.ofNullable(json.getString("commit"));
        if (format > FORMAT) {
            throw new BackupException("This backup was made by a newer version of the lake ("
                    + describeProgram(json.getString("version"), commit) + "): it has format " + format
                    + ", and this version reads formats up to " + FORMAT
                    + ". Nothing was changed. Update the lake, then restore it.");
        }
        return new Cover(
                Instant.parse(json.getString("made")),
                Reason.valueOf(json.getString("reason")),
                Objects.requireNonNull(json.getString("version")),
                commit,
                Optional.ofNullable(json.getString("keyId")));
    }
}
