package datapunk.lake.connections.secondfactor;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes time-based one-time passwords (RFC 6238) with what every authenticator app assumes: HMAC-SHA-1, six digits
 * and steps of 30 seconds.
 *
 * <p>The HMAC of the step's number has 20 bytes. Its last four bits are an offset, the 31 bits at that offset are a
 * number, and the code is that number's last six digits. With the secret {@code 12345678901234567890}, second 59 is in
 * step 1, whose number is 1094287082 and whose code is 287082.
 */
final class Totp {
    static final int SECRET_BYTES = 20;

    private static final int STEP_SECONDS = 30;
    private static final int MODULUS = 1_000_000;
    private static final String ALGORITHM = "HmacSHA1";

    private Totp() {}

    /** Whether a text has the form of a code. */
    static boolean isCode(String text) {
        return text.matches("[0-9]{6}");
    }

    /** Returns the newest step that has this code, among the one of this time and its two neighbours. */
    static OptionalLong findStep(byte[] secret, String code, Instant time) {
        long now = time.getEpochSecond() / STEP_SECONDS;
        byte[] given = code.getBytes(StandardCharsets.US_ASCII);
        return LongStream.rangeClosed(now - 1, now + 1)
                .filter(step -> MessageDigest.isEqual(compute(secret, step).getBytes(StandardCharsets.US_ASCII), given))
                .max();
    }

    private static String compute(byte[] secret, long step) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            byte[] hash =
                    mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
            return String.format(Locale.ROOT, "%06d", number % MODULUS);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java platform has " + ALGORITHM + ".", e);
        }
    }
}
