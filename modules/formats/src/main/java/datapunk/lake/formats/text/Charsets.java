package datapunk.lake.formats.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Resolves charset labels the way browsers do (WHATWG Encoding Standard). */
public final class Charsets {
    private static final Map<String, String> LABELS = labels();

    private Charsets() {}

    /** The charset that a label means, for example Windows-1252 for {@code ISO-8859-1}; empty if Java has none. */
    public static Optional<Charset> forLabel(String label) {
        return listed(label)
                .or(() ->
                        inJava(label.strip()).map(found -> listed(found.name()).orElse(found)));
    }

    private static Optional<Charset> listed(String label) {
        return Optional.ofNullable(LABELS.get(normalized(label))).flatMap(Charsets::inJava);
    }

    private static Optional<Charset> inJava(String name) {
        return Optional.ofNullable(JavaCharsets.BY_NAME.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Java searches the class path for each name that it does not know, which a header can repeat very often. */
    private static final class JavaCharsets {
        static final Map<String, Charset> BY_NAME = new HashMap<>();

        static {
            Charset.availableCharsets().forEach((name, charset) -> {
                BY_NAME.put(name.toLowerCase(Locale.ROOT), charset);
                charset.aliases().forEach(alias -> BY_NAME.put(alias.toLowerCase(Locale.ROOT), charset));
            });
        }

        private JavaCharsets() {}
    }

    /** The letters and digits of a label, in lower case. */
    static String normalized(String label) {
        var letters = new StringBuilder(label.length());
        for (int i = 0; i < label.length(); i++) {
            if (Character.isLetterOrDigit(label.charAt(i))) {
                letters.append(Character.toLowerCase(label.charAt(i)));
            }
        }
        return letters.toString();
    }

    private static Map<String, String> labels() {
        var labels = new HashMap<String, String>();
        try (InputStream in = Objects.requireNonNull(Charsets.class.getResourceAsStream("charsets.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> {
                        String[] words = line.split(" ", -1);
                        for (int i = 1; i < words.length; i++) {
                            labels.put(words[i], words[0]);
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return labels;
    }
}
