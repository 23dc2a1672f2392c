package datapunk.lake.app.config;

import datapunk.lake.bus.cache.RedisUrl;
import datapunk.lake.pg.DatabaseAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** The URLs of external servers. */
public final class ServerUrls {
    private ServerUrls() {}

    /** The URL of Redis with the certificate files of the settings as its options. */
    static Optional<String> redis(Settings s, Path data) {
        return s.text(Setting.REDIS_URL)
                .map(url -> with(url, RedisUrl.CA, s.path(Setting.REDIS_CA, data)))
                .map(url -> with(url, RedisUrl.CERTIFICATE, s.path(Setting.REDIS_CERTIFICATE, data)))
                .map(url -> with(url, RedisUrl.KEY, s.path(Setting.REDIS_KEY, data)));
    }

    private static String with(String url, String option, Optional<Path> file) {
        return file.map(path -> url + (url.contains("?") ? "&" : "?") + option + "="
                        + URLEncoder.encode(path.toString(), StandardCharsets.UTF_8)
                                .replace("+", "%20"))
                .orElse(url);
    }

    /**
     * Checks both URLs before anything connects.
     *
     * @param notices gets a sentence for each option that has no effect
     * @throws ConfigException when one cannot be used
     */
    public static void check(LakeConfig config, Consumer<String> notices) {
        try {
            config.databaseUrl()
                    .ifPresent(url ->
                            DatabaseAddress.parse(url).options().notices().forEach(notices));
            config.redisUrl().map(RedisUrl::new).ifPresent(url -> {
                url.notices().forEach(notices);
                for (String file : url.files()) {
                    if (!Files.isReadable(Path.of(file))) {
                        throw new ConfigException("Cannot read the Redis certificate file " + file + ".");
                    }
                }
            });
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage() + ".");
        }
    }
}
