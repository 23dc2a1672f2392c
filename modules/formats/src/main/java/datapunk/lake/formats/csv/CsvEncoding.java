package datapunk.lake.formats.csv;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Decodes the cells of one table. It is UTF-8 until a cell is not, however late that comes; then the encoding is guessed
 * from the text around that cell.
 */
final class CsvEncoding {
    /** For text that is known to be UTF-8. */
    static final CsvEncoding UTF_8 = new CsvEncoding(null, _ -> {});

    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final Charset CENTRAL_EUROPEAN = Charset.forName("windows-1250");
    private static final char REPLACEMENT = '\ufffd';
    /** The detector needs about this many bytes to reach a verdict, so a shorter sample is repeated. */
    private static final int DETECTOR_BYTES = 1024;

    private final @Nullable Supplier<byte[]> sample;
    private final Consumer<String> assumption;
    private @Nullable Charset guess;
    /** Whether cells that are valid UTF-8 are in the guessed encoding too. */
    private boolean exclusive;

    /**
     * @param sample the bytes from the current row on; null to never guess
     * @param assumption receives a sentence when the encoding is guessed
     */
    CsvEncoding(@Nullable Supplier<byte[]> sample, Consumer<String> assumption) {
        this.sample = sample;
        this.assumption = assumption;
    }

    String decode(byte[] bytes, int from, int length) {
        if (exclusive && guess != null) {
            return new String(bytes, from, length, guess);
        }
        String text = new String(bytes, from, length, StandardCharsets.UTF_8);
        if (sample == null || text.indexOf(REPLACEMENT) < 0 || isLiteral(bytes, from, length)) {
            return text;
        }
        if (guess == null) {
            byte[] around = sample.get();
            guess = isMostlyUtf8(new String(around, StandardCharsets.UTF_8)) ? WESTERN : guess(around);
            exclusive = !guess.equals(WESTERN) && !guess.equals(CENTRAL_EUROPEAN);
            assumption.accept(
                    "Some text is not UTF-8; assumed the encoding " + guess.name() + ". Use --encoding to change it.");
        }
        return !exclusive && isMostlyUtf8(text) ? text : new String(bytes, from, length, guess);
    }

    /** Decodes bytes that may end inside a character, so they are no reason to guess. */
    String excerpt(byte[] bytes, int from, int length) {
        return new String(bytes, from, length, guess == null ? StandardCharsets.UTF_8 : guess);
    }

    /** Whether the bytes hold the replacement character itself, in UTF-8. */
    private static boolean isLiteral(byte[] bytes, int from, int length) {
        return new String(bytes, from, length, StandardCharsets.ISO_8859_1).contains("\u00ef\u00bf\u00bd");
    }

    private static boolean isMostlyUtf8(String text) {
        return text.chars().map(c -> c == REPLACEMENT ? -1 : c > 0x7f ? 1 : 0).sum() > 0;
    }

    /** Words in Latin script have a few accents; those of other scripts consist of bytes beyond ASCII. */
    private static Charset guess(byte[] sample) {
        var words = new ByteArrayOutputStream();
        int letters = 0;
        int high = 0;
        for (int from = 0, to = 0; from < sample.length; from = ++to) {
            int highInWord = 0;
            for (; to < sample.length && (sample[to] < 0 || sample[to] >= '@'); to++) {
                highInWord += sample[to] < 0 ? 1 : 0;
            }
            if (highInWord > 0 && to - from > 1) {
                words.write(sample, from, to - from);
                words.write(' ');
                letters += to - from;
                high += highInWord;
            }
        }
        if (high >= 3 && high >= 0.6 * letters) {
            Charset detected = detect(words.toByteArray());
            if (detected != null && (high > 3 || high == letters)) {
                return detected;
            }
        }
        return hasCentralEuropeanLetters(words.toByteArray()) ? CENTRAL_EUROPEAN : WESTERN;
    }

    private static @Nullable Charset detect(byte[] words) {
        var detector = new UniversalDetector();
        for (int given = 0; given < DETECTOR_BYTES; given += words.length) {
            detector.handleData(words);
        }
        detector.dataEnd();
        String name = detector.getDetectedCharset();
        // Tables come from Windows, whose code pages differ from these only in a few letters.
        return name == null
                ? null
                : switch (name.toUpperCase(Locale.ROOT)) {
                    case "MACCYRILLIC" -> Charset.forName("windows-1251");
                    case "ISO-8859-7" -> Charset.forName("windows-1253");
                    case "ISO-8859-8" -> Charset.forName("windows-1255");
                    case "SHIFT_JIS" -> Charset.forName("windows-31j");
                    case "EUC-KR" -> Charset.forName("x-windows-949");
                    case "WINDOWS-1252", "UTF-8" -> null;
                    default -> Charset.isSupported(name) ? Charset.forName(name) : null;
                };
    }

    /** Whether words hold bytes that are letters in Windows-1250 and symbols such as ³ or ¿ in Windows-1252. */
    private static boolean hasCentralEuropeanLetters(byte[] words) {
        for (int i = 0; i + 1 < words.length; i++) {
            boolean inside = i > 0 && words[i - 1] != ' ';
            boolean last = words[i + 1] == ' ';
            boolean letter = switch (words[i] & 0xff) {
                case 0xb9, 0xbe, 0xbf, 0x9d, 0x9f -> inside;
                case 0xb3 -> !last || (inside && words[i - 1] != 'm');
                case 0xa3, 0xaf, 0x8f -> !last;
                default -> false;
            };
            if (letter) {
                return true;
            }
        }
        return false;
    }
}
