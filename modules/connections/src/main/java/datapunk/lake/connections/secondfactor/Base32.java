package datapunk.lake.connections.secondfactor;

import java.math.BigInteger;

/** Writes bytes in the alphabet of RFC 4648, which has no 0, 1 or 8 to mistake for a letter. */
final class Base32 {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int BITS = 5;

    private Base32() {}

    /** Encodes a multiple of five bytes, which needs no padding. */
    static String encode(byte[] bytes) {
        var number = new BigInteger(1, bytes);
        var text = new StringBuilder();
        for (int shift = bytes.length * Byte.SIZE - BITS; shift >= 0; shift -= BITS) {
            text.append(ALPHABET.charAt(number.shiftRight(shift).intValue() & (ALPHABET.length() - 1)));
        }
        return text.toString();
    }
}
