package datapunk.lake.formats.live;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** The secret box of libsodium (XSalsa20 and Poly1305) as apps write it: nonce, tag and cipher text in Base64. */
public final class SecretBox {
    private static final int KEY = 32;
    private static final int NONCE = 24;
    private static final int TAG = 16;
    private static final int HEAD = NONCE + TAG;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final KeyParameter key;

    /** @param secret a phrase, which is filled with zeros (OwnTracks), or the key in 64 hex digits (Home Assistant) */
    public SecretBox(String secret) {
        boolean hex = secret.length() == 2 * KEY && secret.chars().allMatch(HexFormat::isHexDigit);
        key = new KeyParameter(
                hex ? HexFormat.of().parseHex(secret) : Arrays.copyOf(secret.getBytes(StandardCharsets.UTF_8), KEY));
    }

    /** What a box holds; empty if it is damaged or has another key. */
    public Optional<byte[]> open(String base64) {
        byte[] box;
        try {
            box = Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (box.length < HEAD) {
            return Optional.empty();
        }
        var cipher = new XSalsa20Engine();
        if (!MessageDigest.isEqual(tag(begin(cipher, box), box), Arrays.copyOfRange(box, NONCE, HEAD))) {
            return Optional.empty();
        }
        byte[] plain = new byte[box.length - HEAD];
        cipher.processBytes(box, HEAD, plain.length, plain, 0);
        return Optional.of(plain);
    }

    /** A box with a random nonce. */
    public String seal(byte[] plain) {
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        byte[] box = Arrays.copyOf(nonce, HEAD + plain.length);
        var cipher = new XSalsa20Engine();
        KeyParameter ofTag = begin(cipher, box);
        cipher.processBytes(plain, 0, plain.length, box, HEAD);
        System.arraycopy(tag(ofTag, box), 0, box, NONCE, TAG);
        return Base64.getEncoder().encodeToString(box);
    }

    /** Starts the cipher with the nonce of a box. @return the key of the tag: the first bytes of its stream */
    private KeyParameter begin(XSalsa20Engine cipher, byte[] box) {
        cipher.init(true, new ParametersWithIV(key, box, 0, NONCE));
        byte[] first = new byte[KEY];
        cipher.processBytes(first, 0, KEY, first, 0);
        return new KeyParameter(first);
    }

    private static byte[] tag(KeyParameter key, byte[] box) {
        var mac = new Poly1305();
        mac.init(key);
        mac.update(box, HEAD, box.length - HEAD);
        byte[] tag = new byte[TAG];
        mac.doFinal(tag, 0);
        return tag;
    }
}
