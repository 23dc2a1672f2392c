package datapunk.lake.model.hash;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/** Computes SHA-256 hashes. After each hash it starts with the next one. Not thread-safe. */
public final class Sha256 {
    private static final int BUFFER_SIZE = 1 << 18;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private final MessageDigest digest = newDigest();

    /** Starts the first hash. */
    public Sha256() {}

    /** A new digest, for streams that take one. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Adds bytes. */
    public Sha256 add(byte... bytes) {
        digest.update(bytes);
        return this;
    }

    /** Adds the first {@code length} bytes. */
    public Sha256 add(byte[] bytes, int length) {
        digest.update(bytes, 0, length);
        return this;
    }

    /** Adds {@code length} bytes from an offset. */
    public Sha256 add(byte[] bytes, int offset, int length) {
        digest.update(bytes, offset, length);
        return this;
    }

    /** Adds a text in UTF-8. */
    public Sha256 add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the content of a file. */
    public Sha256 add(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return add(in);
        }
    }

    /** Adds the rest of a stream. */
    public Sha256 add(InputStream in) throws IOException {
        byte[] buffer = new byte[BUFFER_SIZE];
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            add(buffer, n);
        }
        return this;
    }

    /** The 32 bytes of the hash. */
    public byte[] bytes() {
        return digest.digest();
    }

    /** The hash as 64 hex digits in lower case. */
    public String hex() {
        return HexFormat.of().formatHex(bytes());
    }

    /** The first half of the hash as an id. */
    public UUID id() {
        byte[] hash = bytes();
        return new UUID((long) LONGS.get(hash, 0), (long) LONGS.get(hash, Long.BYTES));
    }
}
