package datapunk.lake.web.auth;

import datapunk.lake.model.hash.Sha256;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** A secret that was sent with a request. Only its SHA-256 is passed on, and it is never printed. */
public final class Token {
    private static final int CODE_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();
    private final byte[] hash;

    private Token(byte[] hash) {
        this.hash = hash;
    }

    /** The token with this secret. */
    public static Token of(String secret) {
        return new Token(new Sha256().add(secret).bytes());
    }

    /** A new random secret of this many bytes, as text that needs no escaping in a URL or a header. */
    static String random(int bytes) {
        byte[] secret = new byte[bytes];
        RANDOM.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** The secret of a new session. */
    public static String randomSecret() {
        return random(SECRET_BYTES);
    }

    /** A new one-time code, short enough for a QR code that fits into a terminal. */
    public static String randomCode() {
        return random(CODE_BYTES);
    }

    /** SHA-256 in hex, as the store keeps it. */
    public String hex() {
        return HexFormat.of().formatHex(hash);
    }

    /** Whether both are the same token; takes the same time in either case. */
    public boolean same(Token other) {
        return MessageDigest.isEqual(hash, other.hash);
    }
}
