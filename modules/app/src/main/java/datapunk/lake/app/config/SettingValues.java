package datapunk.lake.app.config;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads values as people write them: in quotes, in any case, and paths with a tilde. */
final class SettingValues {
    private static final Pattern QUOTED = Pattern.compile("\"(.*)\"|'(.*)'|[“„](.*)[”“]|‘(.*)’");
    private static final Pattern HOME = Pattern.compile("(?:~|\\$HOME|\\$\\{HOME})(?:/+(.*))?");
    private static final Pattern WINDOWS = Pattern.compile("([A-Za-z]:[\\\\/]|[~.]{0,2}\\\\|%\\w+%).*");

    /** The settings, besides flags, whose value is one of a few words. */
    private static final Pattern ENUMERATED =
            Pattern.compile("lake\\.(log\\.format|cache\\.(log|warming|\\w+\\.(policy|level|redis|warming)))");

    private SettingValues() {}

    /** A flag or keyword in the case that its reader expects. Any other value is unchanged. */
    static String canonical(String key, String value) {
        if (key.equals(Setting.LOG_LEVEL.key())) {
            return value.toUpperCase(Locale.ROOT);
        }
        boolean isKeyword = ENUMERATED.matcher(key).matches()
                || Setting.of(key)
                        .filter(setting -> setting.defaultValue().matches("true|false"))
                        .isPresent()
                || (key.startsWith("lake.limit.") && value.equalsIgnoreCase("off"));
        return isKeyword ? value.toLowerCase(Locale.ROOT) : value;
    }

    /** The value without the quotes around it. */
    static String unquoted(String name, String value) {
        String text = value.strip();
        if (QUOTED.matcher(text).matches()) {
            return text.substring(1, text.length() - 1);
        }
        if (text.matches(".*\\s#(\\s.*)?")) {
            throw new ConfigException(
                    name + " has a comment after its value. Move the comment to its own line, or quote the value.");
        }
        if (text.matches("[\"'“„‘].*")) {
            throw new ConfigException(name + " has an opening quote but no closing quote.");
        }
        return text;
    }

    /**
     * The absolute path that a value names.
     *
     * @param base where a relative path starts
     * @param home the user's home folder
     */
    static Path path(String name, String value, Path base, Path home) {
        if (File.separatorChar == '/' && WINDOWS.matcher(value).matches()) {
            throw new ConfigException(
                    name + " is a Windows path (" + value + "). Use a Unix path with forward slashes.");
        }
        Matcher inHome = HOME.matcher(value);
        if (!inHome.matches() && (value.matches("(~|file:/).*") || value.matches("(.*/)?\\$[{A-Za-z].*"))) {
            throw new ConfigException(
                    name + " is " + value + ", but only a leading ~ or $HOME is expanded. Use the full path.");
        }
        try {
            Path path = inHome.matches()
                    ? home.resolve(inHome.group(1) == null ? "" : inHome.group(1))
                    : base.resolve(value);
            return path.toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new ConfigException(name + " is not a valid path: " + e.getReason() + ".");
        }
    }
}
