package datapunk.lake.shards.state;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The keys with which shards authenticate each other. */
public final class ShardKeys {
    private static final String PREFIX = "lake_shard_";
    private static final Pattern SHAPE = Pattern.compile(PREFIX + "[\\w-]{43}");
    private static final int BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private ShardKeys() {}

    /** A new key, which a shard shares only with its coordinator. */
    public static String create() {
        byte[] secret = new byte[BYTES];
        RANDOM.nextBytes(secret);
        return format(secret);
    }

    /** Whether a text could be a key. */
    public static boolean isKey(String text) {
        return SHAPE.matcher(text).matches();
    }

    /** The key between two shards with these keys. It reveals neither, so no shard can act as the coordinator. */
    static String derive(String one, String other) {
        if (one.compareTo(other) > 0) {
            return derive(other, one);
        }
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(one.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            return format(mac.doFinal(other.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String format(byte[] secret) {
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }
}
