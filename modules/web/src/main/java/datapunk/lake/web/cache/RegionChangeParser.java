package datapunk.lake.web.cache;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.cache.CacheApi.ConfigureRegion;
import datapunk.lake.bus.cache.CacheApi.SwitchWarmer;
import datapunk.lake.web.request.BodyFields;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads a change of a region from a body; an invalid value is a fault that names the field. */
final class RegionChangeParser {
    private static final List<String> FIELDS = List.of("policy", "bytes", "ttlSeconds", "level", "redis", "warming");

    private RegionChangeParser() {}

    static ConfigureRegion of(String region, @Nullable Buffer body) {
        Fault usage = BodyFields.describe("Send at least one of " + String.join(", ", FIELDS) + " as JSON.");
        BodyFields given = BodyFields.read(body, usage);
        Seen seen = Seen.takeFrom(given.json());
        BodyFields fields = given.allow(
                        FIELDS, field -> wrong(field, "is not a known field. Use " + String.join(", ", FIELDS)))
                .explain((field, expected) -> wrong(field, "must be " + expected));
        if (fields.json().isEmpty()) {
            throw usage.exception();
        }
        BodyFields strict = fields.refuseNull();
        return new ConfigureRegion(
                region,
                strict.find("policy", String.class),
                strict.find("bytes", Long.class).map(OptionalLong::of).orElse(OptionalLong.empty()),
                ttl(fields),
                strict.find("level", String.class),
                strict.find("redis", Boolean.class),
                strict.find("warming", Boolean.class),
                seen);
    }

    static SwitchWarmer warmer(@Nullable Buffer body) {
        Fault usage = BodyFields.describe("Send {\"on\": true} or {\"on\": false}.");
        return new SwitchWarmer(BodyFields.read(body, usage).require("on", Boolean.class));
    }

    private static Optional<Duration> ttl(BodyFields fields) {
        long seconds = fields.find("ttlSeconds", Long.class).orElse(0L);
        return fields.json().containsKey("ttlSeconds") ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
    }

    private static Fault wrong(String field, String sentence) {
        return Fault.user("region-setting-wrong", field + " " + sentence + ".");
    }
}
