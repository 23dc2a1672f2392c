package datapunk.lake.app.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds what is set and has no effect: unknown variables, and settings that need another one. */
final class IgnoredSettings {
    /** Variables that are no setting, because the launcher, the tests or the search for servers read them. */
    private static final Set<String> OTHER_VARIABLES = Set.of(
            "LAKE_COMMAND",
            "LAKE_CONFIG",
            "LAKE_HEAP",
            "LAKE_JAVA",
            "LAKE_JVM",
            "LAKE_PG_BIN",
            "LAKE_CHROMIUM",
            "LAKE_FIXTURES");

    private static final int MOST_TYPOS = 3;

    private IgnoredSettings() {}

    /** A notice for each variable that looks like one of the lake and is none. */
    static List<String> variables(Map<String, String> environment) {
        List<String> known = Stream.concat(
                        Arrays.stream(Setting.values()).map(Setting::variable), OTHER_VARIABLES.stream())
                .sorted()
                .toList();
        List<String> notices = new ArrayList<>();
        for (String name : new TreeSet<>(environment.keySet())) {
            String usual = name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
            if (usual.startsWith("LAKE_") && !known.contains(name) && !name.matches("LAKE_(CACHE|TEST)_[A-Z0-9_]+")) {
                notices.add("The environment variable " + name + " is not a setting and has no effect."
                        + known.stream()
                                .min(Comparator.comparingInt(other -> distance(usual, other)))
                                .filter(other -> distance(usual, other) <= MOST_TYPOS)
                                .map(other -> " Did you mean " + other + "?")
                                .orElse(""));
            }
        }
        return notices;
    }

    /** Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] row = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }

    /** A notice for each setting that differs from its default and has no effect with the others. */
    static List<String> combinations(Settings s) {
        List<String> notices = new ArrayList<>();
        if (s.text(Setting.MQTT_CLIENT_URL).isEmpty()) {
            unused(s, notices, "without lake.mqtt.client.url", Setting.MQTT_CLIENT_TOPICS, Setting.MQTT_CLIENT_CA);
            if (s.text(Setting.MQTT_OUT).isEmpty()) {
                unused(s, notices, "without lake.mqtt.client.url or lake.mqtt.out", Setting.MQTT_CLIENT_ID);
            }
        }
        if (s.text(Setting.PUBSUB_SUBSCRIPTION).isEmpty()) {
            unused(s, notices, "without lake.pubsub.subscription", Setting.PUBSUB_CREDENTIALS, Setting.PUBSUB_ENDPOINT);
        } else if (s.text(Setting.PUBSUB_ENDPOINT).orElse("").startsWith("http://")) {
            unused(s, notices, "when lake.pubsub.endpoint does not use TLS", Setting.PUBSUB_CREDENTIALS);
        }
        if (s.text(Setting.OIDC_ISSUER).isEmpty()) {
            unused(s, notices, "without lake.oidc.issuer", Setting.OIDC_NAME);
        } else if (s.flag(Setting.OPEN)) {
            unused(s, notices, "while lake.open is true", Setting.OIDC_ISSUER);
        }
        if (s.text(Setting.REDIS_URL).isEmpty()) {
            unused(
                    s,
                    notices,
                    "without lake.redis.url",
                    Setting.REDIS_CA,
                    Setting.REDIS_CERTIFICATE,
                    Setting.REDIS_KEY);
        }
        Map<String, String> cache = s.withPrefix("lake.cache.");
        if ("false".equals(cache.get("lake.cache.warming"))) {
            cache.forEach((key, value) -> {
                if (key.endsWith(".warming") && value.equals("true")) {
                    notices.add(key + " has no effect while lake.cache.warming is false.");
                }
            });
        }
        return notices;
    }

    private static void unused(Settings s, List<String> notices, String when, Setting... settings) {
        for (Setting setting : settings) {
            if (s.text(setting)
                    .filter(text -> !text.equals(setting.defaultValue()))
                    .isPresent()) {
                notices.add(setting.key() + " has no effect " + when + ".");
            }
        }
    }
}
