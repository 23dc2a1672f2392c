package datapunk.lake.web.media;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The right to read one file for a short time, for elements such as {@code <video>} that cannot send a header.
 *
 * @param secretHash of the session or token that asked for it; the link ends with that
 */
public record MediaLink(Owner owner, Instant expires, Optional<String> secretHash) {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int HEADER_BYTES = Integer.BYTES + NONCE_BYTES;
    private static final Pattern TOKEN = Pattern.compile("(?:[A-Za-z0-9_-]{4}){10,40}(?:[A-Za-z0-9_-]{2,3})?");
    private static final SecureRandom RANDOM = new SecureRandom();

    boolean isValidAt(Instant time) {
        return time.isBefore(expires);
    }

    /** The link as text for a URL. Only its account is readable, and it is valid only for this item. */
    public String seal(Body key, ItemId item) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .putInt(owner.shard())
                .put(nonce)
                .array();
        byte[] hash = HexFormat.of().parseHex(secretHash.orElse(""));
        byte[] plain = ByteBuffer.allocate(Long.BYTES + hash.length)
                .putLong(expires.toEpochMilli())
                .put(hash)
                .array();
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key, header, item).doFinal(plain);
            byte[] whole = ByteBuffer.allocate(header.length + sealed.length)
                    .put(header)
                    .put(sealed)
                    .array();
            return Base64.getUrlEncoder().withoutPadding().encodeToString(whole);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Opens a token with its account's key. Fails with {@code invalid} unless it is for this item and valid now. */
    public static Future<MediaLink> verify(Bus bus, String token, ItemId item, Instant now, Fault invalid) {
        Owner owner = ownerOf(token).orElseThrow(invalid::exception);
        return bus.ask(MediaApi.LINK_KEY, new MediaApi.Account(owner))
                .recover(error -> Future.failedFuture(
                        error instanceof FaultException known && known.fault().category() == Fault.Category.MISSING
                                ? invalid.exception()
                                : error))
                .map(key -> open(token, key.bytes(), item)
                        .filter(link -> link.isValidAt(now))
                        .orElseThrow(invalid::exception));
    }

    /** The account whose key opens a token, if it is well-formed. */
    public static Optional<Owner> ownerOf(String token) {
        return Optional.of(token)
                .filter(TOKEN.asMatchPredicate())
                .map(text ->
                        ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)).getInt())
                .filter(shard -> shard > 0)
                .map(Owner::new);
    }

    /** Opens a well-formed token; empty unless it was sealed with this key for this item. */
    static Optional<MediaLink> open(String token, Body key, ItemId item) {
        byte[] whole = Base64.getUrlDecoder().decode(token);
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(whole, HEADER_BYTES), item)
                    .doFinal(whole, HEADER_BYTES, whole.length - HEADER_BYTES);
            return Optional.of(new MediaLink(
                    new Owner(ByteBuffer.wrap(whole).getInt()),
                    Instant.ofEpochMilli(ByteBuffer.wrap(plain).getLong()),
                    Optional.of(HexFormat.of().formatHex(plain, Long.BYTES, plain.length))
                            .filter(hash -> !hash.isEmpty())));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, Body key, byte[] header, ItemId item) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(key.copy(), "AES"),
                new GCMParameterSpec(TAG_BITS, header, Integer.BYTES, NONCE_BYTES));
        cipher.updateAAD(header);
        cipher.updateAAD(item.text().getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }
}
