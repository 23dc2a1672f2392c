package datapunk.lake.app.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads a properties file as editors write it, and refuses what {@link Properties} would change without a word. */
final class SettingsFile {
    /** The escapes that keep their character, and a backslash that continues the line. */
    private static final Pattern HARMLESS_ESCAPE = Pattern.compile("\\\\([\\\\:=#! \n]|u\\p{XDigit}{4})");

    private static final Pattern NO_CONTINUATION = Pattern.compile("\\s*([#!].*|lake\\.[a-z.]+\\s*[=:].*)?");

    private SettingsFile() {}

    /** The values by key. Of two lines with one key the later wins, with a notice. */
    static Map<String, String> read(Path file, Consumer<String> notices) {
        try {
            return parse(decode(Files.readAllBytes(file)).lines().toList(), file, notices);
        } catch (CharacterCodingException _) {
            throw new ConfigException(file + " is neither UTF-8 nor UTF-16. Save it as UTF-8.");
        } catch (IOException e) {
            throw new ConfigException("Cannot read " + file + ": " + e.getMessage());
        }
    }

    private static String decode(byte[] bytes) throws CharacterCodingException {
        Charset charset = StandardCharsets.UTF_8;
        if (bytes.length >= 2 && (bytes[0] == (byte) 0xfe || bytes[0] == 0)) {
            charset = StandardCharsets.UTF_16BE;
        } else if (bytes.length >= 2 && (bytes[0] == (byte) 0xff || bytes[1] == 0)) {
            charset = StandardCharsets.UTF_16LE;
        }
        // Files that were joined have a byte order mark in the middle too.
        return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replace("\ufeff", "");
    }

    private static Map<String, String> parse(List<String> lines, Path file, Consumer<String> notices)
            throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, Integer> lineOf = new HashMap<>();
        int next = 0;
        while (next < lines.size()) {
            var entry = new StringBuilder(lines.get(next++).stripLeading());
            int number = next;
            if (entry.isEmpty() || entry.charAt(0) == '#' || entry.charAt(0) == '!') {
                continue;
            }
            while (withoutEscapes(entry).endsWith("\\")
                    && next < lines.size()
                    && !NO_CONTINUATION.matcher(lines.get(next)).matches()) {
                entry.append('\n').append(lines.get(next++));
            }
            Map.Entry<String, String> setting = entry(entry.toString(), file + ", line " + number);
            String earlier = values.put(setting.getKey(), setting.getValue());
            Integer earlierLine = lineOf.put(setting.getKey(), number);
            if (earlier != null && !earlier.equals(setting.getValue())) {
                notices.accept(setting.getKey() + " is set twice in " + file + "; line " + number
                        + " is used, and line " + earlierLine + " has no effect.");
            }
        }
        return values;
    }

    private static Map.Entry<String, String> entry(String text, String place) throws IOException {
        if (withoutEscapes(text).contains("\\")) {
            throw new ConfigException(text.split("[\\s=:]", 2)[0] + " (in " + place + ") contains a single backslash,"
                    + " which properties files ignore. Use / in paths and \\\\ for a literal backslash.");
        }
        var properties = new Properties();
        properties.load(new StringReader(text));
        String key = properties.stringPropertyNames().stream().findFirst().orElse("");
        return Map.entry(key, properties.getProperty(key, "").strip());
    }

    private static String withoutEscapes(CharSequence text) {
        return HARMLESS_ESCAPE.matcher(text).replaceAll("");
    }
}
