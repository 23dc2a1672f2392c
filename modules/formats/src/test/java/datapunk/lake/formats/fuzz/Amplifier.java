package datapunk.lake.formats.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Random;
import java.util.regex.Pattern;

/**
 * Makes a large input of a small one. Mutation alone keeps inputs small, and so finds nothing that is quadratic.
 *
 * <p>It repeats up to three stretches. Equal copies of a reference all name one object, which another stretch may have
 * grown. Numbered copies are different objects.
 */
final class Amplifier {
    private static final int MAX_BYTES = 1 << 21;
    private static final Pattern NUMBER_OR_WORD_END = Pattern.compile("\\d++|(?<=[a-zA-Z])\\b");
    private static final int[] RECORD_BYTES = {4, 8, 12, 16, 24, 32, 128};

    private final Random random;
    private final boolean isActive;

    /** The same seed gives the same result, so that a finding can be repeated. An inactive one only makes choices. */
    Amplifier(long seed, boolean isActive) {
        this.random = new Random(seed);
        this.isActive = isActive;
    }

    /** Repeats stretches of a text or of a sequence of fields. */
    byte[] repeat(byte[] input) {
        if (!isActive || input.length == 0) {
            return input;
        }
        var text = new StringBuilder(new String(input, ISO_8859_1));
        int stretches = 1 + random.nextInt(3);
        int bytes = (MAX_BYTES >> random.nextInt(4)) / stretches;
        // From the end, so that each stretch is from the input.
        for (int limit = input.length; stretches > 0 && limit > 0; stretches--) {
            int from = findBoundary(text, random.nextInt(limit), limit - 1);
            int to = Math.min(limit, from + 1 + random.nextInt(1 << random.nextInt(10)));
            to = random.nextInt(4) == 0 ? to : findSame(text, from, to, limit);
            text.insert(to, copy(text.substring(from, to), bytes));
            limit = from;
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    private int findBoundary(CharSequence text, int from, int last) {
        int at = from;
        boolean isWanted = random.nextInt(4) > 0;
        while (isWanted && at < last && Character.isLetterOrDigit(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** A stretch that ends where its first character recurs is often a whole element, line or field. */
    private static int findSame(StringBuilder text, int from, int to, int limit) {
        int same = text.indexOf(text.substring(from, from + 1), to);
        return same < 0 || same > limit ? to : same;
    }

    private String copy(String stretch, int bytes) {
        int[] places = NUMBER_OR_WORD_END
                .matcher(stretch)
                .results()
                .mapToInt(found -> found.end())
                .toArray();
        if (places.length == 0 || random.nextBoolean()) {
            return stretch.repeat(bytes / stretch.length());
        }
        int place = places[random.nextInt(places.length)];
        var copies = new StringBuilder();
        for (int number = 0; copies.length() < bytes; number++) {
            copies.append(stretch, 0, place).append(number).append(stretch, place, stretch.length());
        }
        return copies.toString();
    }

    /** Copies one field of a binary structure into the records after it, so that they refer to the same thing. */
    void shareReference(byte[] structure) {
        if (isActive && structure.length >= 8) {
            int from = 4 * random.nextInt(structure.length / 4);
            int step = RECORD_BYTES[random.nextInt(RECORD_BYTES.length)];
            int end = Math.min(structure.length, from + (step << random.nextInt(12)));
            for (int at = from + step; at + 4 <= end; at += step) {
                System.arraycopy(structure, from, structure, at, 4);
            }
        }
    }

    /** Returns how often a file has a part, which is mostly once. */
    int chooseCopies(int max) {
        return isActive && random.nextInt(4) == 0 ? 1 + random.nextInt(max) : 1;
    }

    /** Returns an index below a bound. */
    int choose(int bound) {
        return random.nextInt(bound);
    }
}
