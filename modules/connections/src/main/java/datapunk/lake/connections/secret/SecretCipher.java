package datapunk.lake.connections.secret;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts addresses and passwords with AES-GCM. It reads the key for each use, so a copied key needs no restart. */
public record SecretCipher(Path keyFile) {
    /** What a connection says if its secret cannot be decrypted. */
    public static final String KEY_MISSING =
            "The key that protects this connection's secret is missing, as it is after a restore or a move. Enter the password or calendar address again, or sign in again.";

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns a name for the key that reveals nothing about it, or an empty text if there is no usable key. */
    public String readKeyId() {
        try {
            return new Sha256().add("connections").add(readKey()).id().toString();
        } catch (IOException _) {
            return "";
        }
    }

    /** Seals the address and the password of a connection. */
    public String encrypt(UUID id, ConnectionSettings settings) {
        return seal(id, JsonArray.of(settings.address(), settings.password()));
    }

    /** Returns the nonce and the ciphertext in Base64. Only the same ID opens them. */
    public String seal(UUID id, JsonArray content) {
        try {
            if (!Files.exists(keyFile)) {
                createKey();
            }
            byte[] nonce = new byte[NONCE_BYTES];
            RANDOM.nextBytes(nonce);
            byte[] sealed = createCipher(Cipher.ENCRYPT_MODE, nonce, id)
                    .doFinal(content.toBuffer().getBytes());
            return Base64.getEncoder()
                    .encodeToString(Buffer.buffer(nonce).appendBytes(sealed).getBytes());
        } catch (IOException | GeneralSecurityException _) {
            throw SyncFailure.SYNC_NOT_STORED.because("The lake cannot use its file " + keyFile.getFileName()
                    + ". Its owner must correct the permissions, or delete the file if it is damaged.");
        }
    }

    /** Returns what was sealed, unless it is damaged or was sealed with another key or ID. */
    public Optional<JsonArray> open(UUID id, String text) {
        try {
            byte[] sealed = Base64.getMimeDecoder().decode(text);
            if (sealed.length < NONCE_BYTES + TAG_BYTES) {
                return Optional.empty();
            }
            return Optional.of(new JsonArray(Buffer.buffer(createCipher(Cipher.DECRYPT_MODE, sealed, id)
                    .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES))));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Cipher createCipher(int mode, byte[] nonce, UUID id) throws IOException, GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(readKey(), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(id.toString().getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }

    private byte[] readKey() throws IOException {
        String text = Files.readString(keyFile).strip();
        if (!text.matches("[0-9a-f]{48,}")) {
            throw new IOException("The key is damaged.");
        }
        return new Sha256().add("connection secrets " + text).bytes();
    }

    /** Only its owner can read a temporary file. If two processes create a key at once, the first link wins. */
    private void createKey() throws IOException {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        Path fresh = Files.createTempFile(keyFile.getParent(), "connections", ".new");
        try {
            Files.writeString(fresh, HexFormat.of().formatHex(key) + "\n", StandardOpenOption.SYNC);
            Files.createLink(keyFile, fresh);
        } catch (FileAlreadyExistsException _) {
            return;
        } finally {
            Files.delete(fresh);
        }
    }
}
