package datapunk.lake.pg;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Statements kept as {@code .sql} files beside the class that uses them, loaded once by name. */
public final class Sql {
    private static final Map<String, String> LOADED = new ConcurrentHashMap<>();
    private static final Map<String, String> NAMES = new ConcurrentHashMap<>();
    private static final Pattern KEYWORD = Pattern.compile("(?:\\s|--.*)*+([A-Za-z]{1,10})\\b");

    private Sql() {}

    /**
     * The text of {@code name.sql} in the package of {@code beside}.
     *
     * @throws IllegalStateException when there is no such file, which is a mistake in the build
     */
    public static String of(Class<?> beside, String name) {
        return LOADED.computeIfAbsent(beside.getPackageName() + "/" + name, _ -> {
            String text = read(beside, name + ".sql");
            NAMES.put(text, name);
            return text;
        });
    }

    /** The name of a statement's file, or else its first keyword. Neither can hold user data. */
    static String nameOf(String text) {
        String name = NAMES.get(text);
        if (name != null) {
            return name;
        }
        Matcher keyword = KEYWORD.matcher(text);
        return keyword.lookingAt() ? keyword.group(1).toUpperCase(Locale.ROOT) : "statement";
    }

    private static String read(Class<?> beside, String file) {
        try (InputStream in = beside.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("no " + file + " beside " + beside.getName());
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
