package datapunk.lake.cache.log;

import datapunk.lake.warming.QuestionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Replaces users and keys by pseudonyms for the request log. They are hashes with the lake's secret (HMAC-SHA-256):
 * whoever finds the file can only see which ones are equal. The user is part of each key's hash, so the same tile of
 * two users has two pseudonyms. For one thread.
 */
public final class Pseudonymizer {
    private static final int MIN_SECRET_BYTES = 16;
    private static final int SECRET_BYTES = 32;

    private final Mac mac;

    /** @param secret of the lake, at least 16 bytes; it must not lie beside the log */
    public Pseudonymizer(byte[] secret) {
        if (secret.length < MIN_SECRET_BYTES) {
            throw new IllegalArgumentException(
                    "the request log secret must be at least " + MIN_SECRET_BYTES + " bytes");
        }
        try {
            mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        } catch (NoSuchAlgorithmException | InvalidKeyException e) {
            throw new IllegalStateException("this Java has no HmacSHA256", e);
        }
    }

    /** Reads the secret from a file that only its owner can read. Creates the file if there is none. */
    public static Pseudonymizer withSecretIn(Path file) throws IOException {
        if (!Files.exists(file)) {
            byte[] fresh = new byte[SECRET_BYTES];
            new SecureRandom().nextBytes(fresh);
            Path made = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(made);
            Files.createFile(made, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(made, fresh);
            Files.move(made, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return new Pseudonymizer(Files.readAllBytes(file));
    }

    /** Pseudonym of a key: kind {@link QuestionKey.Kind#OTHER}, a hash of the user and one of the whole. */
    QuestionKey hide(QuestionKey key) {
        ByteBuffer plain = ByteBuffer.allocate(24);
        plain.putInt(key.user()).putInt(key.kind().ordinal()).putInt(key.z());
        plain.putInt(key.x()).putInt(key.y()).putInt(key.day());
        return QuestionKey.other(user(key.user()), firstLong(plain.array()));
    }

    /** Pseudonym of a user; 0 stays 0. */
    int user(int user) {
        return user == 0
                ? 0
                : (int) firstLong(ByteBuffer.allocate(4).putInt(user).array()) | 1;
    }

    private long firstLong(byte[] plain) {
        return ByteBuffer.wrap(mac.doFinal(plain)).getLong();
    }
}
