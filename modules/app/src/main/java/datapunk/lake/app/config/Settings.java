package datapunk.lake.app.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Values of settings by key. The environment ({@code lake.database.url} is {@code LAKE_DATABASE_URL}) has precedence
 * over configuration files, and these over the defaults.
 */
public final class Settings {
    /** Prefix of the keys that the cache checks itself. */
    private static final String CACHE_PREFIX = "lake.cache.";

    private final Map<String, String> environment;
    private final List<Source> sources;
    private final Consumer<String> notices;

    /** The values by key of the environment or of one file, which {@code name} describes. */
    private record Source(String name, Map<String, String> values) {}

    private Settings(Map<String, String> environment, List<Source> sources, Consumer<String> notices) {
        this.environment = environment;
        this.sources = sources;
        this.notices = notices;
    }

    /** Settings from the environment only. */
    public static Settings of(Map<String, String> environment) {
        return of(environment, _ -> {});
    }

    /** The same; {@code notices} gets a sentence for each value that has no effect. */
    static Settings of(Map<String, String> environment, Consumer<String> notices) {
        Map<String, String> values = new TreeMap<>();
        environment.forEach((variable, value) -> {
            String key = variable.toLowerCase(Locale.ROOT).replace('_', '.');
            boolean unset = value.isBlank() && key.equals(Setting.DATA.key());
            if (variable.matches("[A-Z0-9_]+") && isKnown(key) && !unset) {
                values.put(key, SettingValues.canonical(key, SettingValues.unquoted(variable, value)));
            }
        });
        IgnoredSettings.variables(environment).forEach(notices);
        return new Settings(Map.copyOf(environment), List.of(new Source("the environment", values)), notices);
    }

    private static boolean isKnown(String key) {
        return Setting.of(key).isPresent() || key.startsWith(CACHE_PREFIX);
    }

    /**
     * Adds the settings of a file where no value is set yet; a missing file is ignored.
     *
     * @throws ConfigException when the file cannot be read or names an unknown key
     */
    public Settings with(Path file) {
        if (!Files.exists(file)) {
            return this;
        }
        Map<String, String> values = new TreeMap<>();
        SettingsFile.read(file, notices).forEach((key, value) -> {
            if (!isKnown(key)) {
                throw new ConfigException("Unknown setting " + key + " in " + file + ". Valid settings: "
                        + String.join(", ", Setting.keys()) + ".");
            }
            values.put(key, SettingValues.canonical(key, SettingValues.unquoted(key + " (in " + file + ")", value)));
        });
        values.forEach((key, value) -> sourceOf(key)
                .filter(first -> !key.equals(Setting.DATA.key())
                        && !value.equals(first.values().get(key)))
                .ifPresent(first -> notices.accept(
                        key + " in " + file + " has no effect, because " + first.name() + " sets it too.")));
        List<Source> more = new ArrayList<>(sources);
        more.add(new Source(file.toString(), values));
        return new Settings(environment, more, notices);
    }

    private Optional<Source> sourceOf(String key) {
        return sources.stream()
                .filter(source -> source.values().containsKey(key))
                .findFirst();
    }

    /** Whether the environment sets a key. */
    boolean isFromEnvironment(String key) {
        return sources.getFirst().values().containsKey(key);
    }

    /** All values whose key has this prefix, by key. */
    public Map<String, String> withPrefix(String prefix) {
        Map<String, String> found = new TreeMap<>();
        sources.reversed().forEach(source -> found.putAll(source.values()));
        found.keySet().removeIf(key -> !key.startsWith(prefix));
        return found;
    }

    /** The value of a setting, or its default; an empty text counts as absent. */
    public Optional<String> text(Setting setting) {
        return Optional.of(sourceOf(setting.key())
                        .map(source -> source.values().get(setting.key()))
                        .orElse(setting.defaultValue()))
                .filter(text -> !text.isEmpty());
    }

    /** An environment variable that is not the lake's own; an empty one counts as absent. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(text -> !text.isEmpty());
    }

    /** The absolute path that a setting names; a relative one starts at {@code base}. */
    Optional<Path> path(Setting setting, Path base) {
        return text(setting).map(text -> path(setting.key(), text, base));
    }

    /** The same for any value, which {@code name} describes. */
    Path path(String name, String text, Path base) {
        Path path = SettingValues.path(
                name, text, base, Path.of(environment.getOrDefault("HOME", System.getProperty("user.home"))));
        Path literal = base.resolve(text).toAbsolutePath().normalize();
        if (!literal.equals(path) && Files.exists(literal)) {
            notices.accept(name + " expands to " + path + ". The contents of " + literal
                    + " are not used. Move them to keep using them.");
        }
        return path;
    }

    /**
     * The data folder. A relative path starts at the working directory if the environment gives it, and at the folder
     * of the program if a file does.
     */
    Path data(Path program) {
        return sources.stream()
                .flatMap(source -> dataOf(source, program).stream())
                .findFirst()
                .orElse(program.resolve(Setting.DATA.defaultValue()));
    }

    /** Reports each file that names another data folder than the one in use. */
    void checkData(Path data, Path program) {
        for (Source source : sources) {
            if (dataOf(source, program).filter(named -> !named.equals(data)).isPresent()) {
                notices.accept("lake.data in " + source.name() + " has no effect: the data folder is " + data
                        + ", set by LAKE_DATA, the main settings file or the default.");
            }
        }
        Path usual = program.resolve(Setting.DATA.defaultValue());
        boolean byFile = dataOf(sources.getFirst(), program).isEmpty();
        if (byFile && Files.notExists(data) && Files.isDirectory(usual.resolve("logs"))) {
            notices.accept("lake.data is set to " + data + ", which does not exist yet. The lake in " + usual
                    + " is not used. To keep it, stop the lake and move that folder there.");
        }
    }

    private Optional<Path> dataOf(Source source, Path program) {
        Path base = source.name().equals(sources.getFirst().name()) ? Path.of("") : program;
        return Optional.ofNullable(source.values().get(Setting.DATA.key()))
                .filter(text -> !text.isEmpty())
                .map(text -> path(Setting.DATA.key(), text, base));
    }

    /**
     * A whole number; the suffixes {@code k}, {@code m} and {@code g} mean KiB, MiB and GiB.
     *
     * @throws ConfigException when it is not a number or out of range
     */
    public long number(Setting setting, long min, long max) {
        String text = text(setting).orElse("");
        long unit = switch (text.isEmpty() ? ' ' : Character.toLowerCase(text.charAt(text.length() - 1))) {
            case 'k' -> 1L << 10;
            case 'm' -> 1L << 20;
            case 'g' -> 1L << 30;
            default -> 1;
        };
        String digits = unit == 1 ? text : text.substring(0, text.length() - 1);
        if (!digits.matches("[0-9]{1,12}")) {
            throw new ConfigException(setting.key() + " must be a whole number, not \"" + text + "\".");
        }
        long value = Math.min(Long.parseLong(digits), Long.MAX_VALUE / unit) * unit;
        if (value < min || value > max) {
            throw new ConfigException(
                    setting.key() + " must be between " + min + " and " + max + ", not " + value + ".");
        }
        return value;
    }

    /**
     * Yes or no.
     *
     * @throws ConfigException when it is neither true nor false
     */
    public boolean flag(Setting setting) {
        String text = text(setting).orElse(setting.defaultValue());
        if (!text.equals("true") && !text.equals("false")) {
            throw new ConfigException(setting.key() + " must be true or false, not \"" + text + "\".");
        }
        return text.equals("true");
    }
}
