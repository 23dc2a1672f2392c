package datapunk.lake.connections.secondfactor;

import datapunk.lake.model.hash.Sha256;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** Makes and hashes recovery codes. Each has 80 random bits, so a fast hash protects it. */
final class RecoveryCodes {
    private static final int COUNT = 10;
    private static final int BYTES = 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    private RecoveryCodes() {}

    /** Returns a new set of codes, such as {@code k7qm-2xrd-wp4n-a6fz}. */
    static List<String> create() {
        return Stream.generate(RecoveryCodes::createOne).limit(COUNT).toList();
    }

    private static String createOne() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return Base32.encode(bytes).toLowerCase(Locale.ROOT).replaceAll("(.{4})(?!$)", "$1-");
    }

    /** Removes what people may add to any code: capitals, spaces and hyphens. */
    static String normalise(String typed) {
        return typed.replaceAll("[\\s\\h-]", "").toLowerCase(Locale.ROOT);
    }

    /** Whether a normalised text has the length of a code. */
    static boolean isCode(String text) {
        return text.matches("[a-z0-9]{16}");
    }

    /** Returns the hash of a code, salted with the ID of its second factor. A digit that no code has is a misread letter. */
    static String hash(UUID id, String code) {
        String text = normalise(code).replace('0', 'o').replace('1', 'l').replace('8', 'b');
        return HexFormat.of().formatHex(new Sha256().add(id + text).bytes());
    }
}
