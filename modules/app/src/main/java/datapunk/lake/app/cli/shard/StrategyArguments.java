package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.UsageException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates arguments like {@code range main=1-500 eu=501-} into the JSON of the API. The lake checks the rules. */
final class StrategyArguments {
    private static final Pattern RANGE = Pattern.compile("([^=]+)=([0-9]{1,9})-([0-9]{1,9})?");
    private static final Pattern REGION =
            Pattern.compile("(?<shard>[^=]+)=(?=.)(?<countries>[^@]+?)?(?:(?:(?<==)|,)@(?<file>.+))?");
    /** A little less than the API accepts. */
    private static final int MAX_JSON_BYTES = 1_000_000;

    /** Indentation can make a file many times larger than its JSON. */
    private static final int MAX_FILE_BYTES = 16 * MAX_JSON_BYTES;

    private static final String TOO_LARGE = "The regions exceed 1 MB of GeoJSON. Simplify their polygons.";

    private StrategyArguments() {}

    static JsonObject parse(String kind, List<String> rules, Optional<String> fallback) {
        if (fallback.isPresent() && List.of("", "hash", "range").contains(kind)) {
            throw new UsageException("--fallback applies only when you set the region strategy.");
        }
        return switch (kind) {
            case "hash" -> {
                if (!rules.isEmpty()) {
                    throw new UsageException("The hash strategy takes no rules, but got \"" + rules.getFirst() + "\".");
                }
                yield JsonObject.of("kind", "hash");
            }
            case "range" ->
                JsonObject.of(
                        "kind",
                        "range",
                        "ranges",
                        parseRules(rules, StrategyArguments::parseRange, "range main=1-500 eu=501-"));
            case "region", "geospatial" -> {
                JsonArray regions =
                        parseRules(rules, StrategyArguments::parseRegion, kind + " eu=DE,FR us=@americas.geojson");
                if (regions.toBuffer().length() > MAX_JSON_BYTES) {
                    throw new UsageException(TOO_LARGE);
                }
                yield JsonObject.of("kind", "region", "regions", regions, "fallback", fallback.orElse(null));
            }
            default -> throw new UsageException("Unknown strategy \"" + kind + "\". Use hash, range or region.");
        };
    }

    private static JsonArray parseRules(List<String> rules, Function<String, JsonObject> parser, String example) {
        if (rules.isEmpty()) {
            throw new UsageException("Specify at least one rule, as in: " + example);
        }
        return new JsonArray(rules.stream().map(parser).toList());
    }

    private static JsonObject parseRange(String rule) {
        Matcher range = RANGE.matcher(rule);
        if (!range.matches()) {
            throw new UsageException("Invalid range \"" + rule
                    + "\". Use SHARD=FIRST-LAST such as main=1-500, or eu=501- for a range without an end.");
        }
        return JsonObject.of(
                "shard", range.group(1),
                "from", Integer.valueOf(range.group(2)),
                "to", range.group(3) == null ? null : Integer.valueOf(range.group(3)));
    }

    private static JsonObject parseRegion(String rule) {
        Matcher parts = REGION.matcher(rule);
        boolean isValid = parts.matches()
                && (parts.group("countries") == null
                        || parts.group("countries").matches("[A-Za-z]{2}(,[A-Za-z]{2})*+"));
        if (!isValid) {
            throw new UsageException("Invalid region \"" + rule + "\". Use two-letter country codes such as eu=DE,FR,"
                    + " or a GeoJSON file such as us=@americas.geojson.");
        }
        JsonObject region = JsonObject.of("shard", parts.group("shard"));
        Optional.ofNullable(parts.group("countries"))
                .map(codes -> codes.toUpperCase(Locale.ROOT).split(","))
                .ifPresent(codes -> region.put("countries", new JsonArray(List.of(codes))));
        Optional.ofNullable(parts.group("file")).ifPresent(file -> region.put("area", readArea(Path.of(file))));
        return region;
    }

    private static JsonObject readArea(Path file) {
        if (!Files.exists(file)) {
            throw new UsageException("The GeoJSON file " + file + " does not exist.");
        }
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new UsageException(TOO_LARGE);
            }
            return new JsonObject(Buffer.buffer(bytes));
        } catch (DecodeException _) {
            throw new UsageException(file + " is not GeoJSON. It must contain one Polygon, MultiPolygon, Feature or"
                    + " FeatureCollection.");
        } catch (IOException e) {
            throw new CommandException("Cannot read the GeoJSON file " + file + " (" + e + ").");
        }
    }
}
