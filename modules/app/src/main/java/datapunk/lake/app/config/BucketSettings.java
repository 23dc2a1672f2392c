package datapunk.lake.app.config;

import datapunk.lake.objects.bucket.BucketAccess;
import datapunk.lake.objects.bucket.BucketAccess.Keys;
import datapunk.lake.objects.bucket.Buckets;
import datapunk.lake.objects.bucket.Provider;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Reads how to reach buckets from the settings, and then from the standard environment variables. Those may be meant for
 * another program, so an invalid one only fails the use of a bucket.
 */
final class BucketSettings {
    private final Settings settings;
    private final Path data;
    private final Provider provider;

    private BucketSettings(Settings settings, Path data, Provider provider) {
        this.settings = settings;
        this.data = data;
        this.provider = provider;
    }

    /** A value, and the setting or variable that has it. */
    private record Value(String name, String text) {
        <T> T parse(BiFunction<String, String, T> parser) {
            try {
                return parser.apply(name, text);
            } catch (IllegalArgumentException e) {
                throw invalid(String.valueOf(e.getMessage()));
            }
        }

        RuntimeException invalid(String message) {
            return name.startsWith("lake.") ? new ConfigException(message) : new InvalidVariableException(message);
        }
    }

    private static final class InvalidVariableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        InvalidVariableException(String message) {
            super(message);
        }
    }

    static Buckets of(Settings settings, Path data) {
        Map<Provider, BucketAccess> access = new EnumMap<>(Provider.class);
        Map<Provider, String> problems = new EnumMap<>(Provider.class);
        for (Provider provider : Provider.values()) {
            try {
                new BucketSettings(settings, data, provider).access().ifPresent(found -> access.put(provider, found));
            } catch (InvalidVariableException e) {
                problems.put(provider, String.valueOf(e.getMessage()));
            }
        }
        return new Buckets(access, problems);
    }

    private Optional<BucketAccess> access() {
        Optional<Keys> keys = keys();
        Optional<URI> endpoint = value("endpoint", "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .map(value -> value.parse(BucketAccess::parseEndpoint));
        Optional<String> region = value("region", "AWS_REGION", "AWS_DEFAULT_REGION")
                .map(value -> value.parse(BucketAccess::parseRegion));
        Optional<Path> authority = value("ca", "AWS_CA_BUNDLE").map(this::authority);
        return keys.map(found -> new BucketAccess(endpoint, region, found, authority));
    }

    /** A setting, or else for S3 the first of these variables. */
    private Optional<Value> value(String name, String... variables) {
        return Setting.of(provider.setting(name))
                .flatMap(setting -> settings.text(setting).map(text -> new Value(setting.key(), text)))
                .or(() -> Stream.of(variables)
                        .filter(_ -> provider == Provider.S3)
                        .flatMap(variable -> variable(variable).stream())
                        .findFirst());
    }

    private Optional<Value> variable(String name) {
        return settings.variable(name).map(text -> new Value(name, text));
    }

    private Optional<Keys> keys() {
        Optional<Value> access = value("access.key");
        Optional<Value> secret = value("secret.key");
        if (access.isPresent() != secret.isPresent()) {
            throw new ConfigException("Set both " + provider.keySettings() + ", or neither.");
        }
        if (access.isPresent()) {
            return Optional.of(new Keys(key(access.get()), key(secret.orElseThrow()), Optional.empty()));
        }
        Optional<Value> token = variable("AWS_SESSION_TOKEN").filter(_ -> provider == Provider.S3);
        return variable(provider.accessKeyVariable())
                .flatMap(id -> variable(provider.secretKeyVariable())
                        .map(text -> new Keys(key(id), key(text), token.map(BucketSettings::key))));
    }

    private static String key(Value value) {
        return value.parse(BucketAccess::parseKey);
    }

    private Path authority(Value value) {
        Path file = settings.path(value.name(), value.text(), value.name().startsWith("lake.") ? data : Path.of(""));
        if (!Files.isReadable(file)) {
            throw value.invalid(value.name() + " points to " + file + ", which does not exist or is not readable.");
        }
        return file;
    }
}
