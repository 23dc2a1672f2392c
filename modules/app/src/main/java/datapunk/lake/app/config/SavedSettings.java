package datapunk.lake.app.config;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings as a backup has them: the text of a settings file. Those that tie a lake to one machine or to other servers
 * are comments in it, so that a restored copy starts anywhere and takes nothing away from the lake that it was made of.
 */
public record SavedSettings(String text) {
    private static final Pattern BOUND = Pattern.compile("lake\\.(data|database\\.url|originals\\.url|backup\\.folder"
            + "|recovery\\.archive|cluster\\.folder|search\\.model|mqtt\\.(out|discovery|tls\\.port)"
            + "|(redis|tls|pubsub|mqtt\\.client)\\.[a-z.]+|[a-z0-9]+\\.ca)");

    /** Saves what is set. A value from the environment belongs to whatever starts the lake, and is a comment too. */
    static SavedSettings of(Settings settings) {
        // Without its certificate, a lake must not listen to the network.
        boolean usesTls = settings.text(Setting.TLS_CERTIFICATE).isPresent();
        var text = new StringBuilder();
        settings.withPrefix("lake.").forEach((key, value) -> {
            boolean isBound = BOUND.matcher(key).matches()
                    || settings.isFromEnvironment(key)
                    || (usesTls && key.equals(Setting.HOST.key()));
            String line = value.replace("\\", "\\\\").replace("\n", "\\u000a").replace("\r", "\\u000d");
            boolean isPlain = line.equals(line.strip()) && line.chars().noneMatch(one -> "#\"'".indexOf(one) >= 0);
            text.append(isBound ? "#" : "")
                    .append(key)
                    .append('=')
                    .append(isPlain ? line : '"' + line + '"')
                    .append('\n');
        });
        return new SavedSettings(text.toString());
    }

    private static String keyOf(String line) {
        return line.substring(line.startsWith("#") ? 1 : 0, line.indexOf('='));
    }

    /** Those that the other settings do not have. */
    public SavedSettings without(SavedSettings other) {
        Set<String> known = other.text.lines().map(SavedSettings::keyOf).collect(Collectors.toSet());
        return new SavedSettings(text.lines()
                .filter(line -> !known.contains(keyOf(line)))
                .map(line -> line + "\n")
                .collect(Collectors.joining()));
    }

    /** The keys of those that are comments, or of those that are not. */
    public List<String> listKeys(boolean comments) {
        return text.lines()
                .filter(line -> line.startsWith("#") == comments)
                .map(SavedSettings::keyOf)
                .toList();
    }

    /** Without the text, which can have passwords. */
    @Override
    public String toString() {
        return "SavedSettings[…]";
    }
}
