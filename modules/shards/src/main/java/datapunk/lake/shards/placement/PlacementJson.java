package datapunk.lake.shards.placement;

import datapunk.lake.shards.placement.RangePlacement.Range;
import datapunk.lake.shards.placement.RegionPlacement.Region;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes strategies as JSON, for the API and for storage. */
public final class PlacementJson {
    private static final String KIND = "kind";
    private static final String SHARD = "shard";
    private static final String BUCKETS = "buckets";

    private PlacementJson() {}

    /**
     * The strategy that an operator asks for; fault {@code strategy-invalid}.
     *
     * @param current a hash strategy keeps its buckets
     * @param shards the names of all shards
     */
    public static Placement parse(JsonObject json, Placement current, List<String> shards) {
        Placement wanted = switch (String.valueOf(json.getValue(KIND))) {
            case "hash" -> {
                HashPlacement hash = current instanceof HashPlacement same ? same : HashPlacement.of(shards);
                for (String shard : json.containsKey(BUCKETS) ? List.<String>of() : shards) {
                    hash = hash.withShard(shard); // one that was drained gets its share again
                }
                requireFields(json, KIND, BUCKETS);
                if (json.containsKey(BUCKETS) && !describe(hash).equals(json)) {
                    throw PlacementFaults.invalid("The lake assigns the buckets itself. Leave out \"buckets\".");
                }
                yield hash;
            }
            case "range" -> readRanges(json);
            case "region" -> RegionPlacement.checked(readRegions(json), readFallback(json));
            default -> throw PlacementFaults.invalid("\"kind\" must be hash, range or region.");
        };
        for (String shard : wanted.shards()) {
            if (!shards.contains(shard)) {
                throw PlacementFaults.invalid("There is no shard named \"" + shard + "\". The shards are: "
                        + String.join(", ", shards) + ".");
            }
        }
        return wanted;
    }

    /** Reads what {@link #save} wrote. */
    public static Placement load(JsonObject json) {
        return switch (json.getString(KIND)) {
            case "hash" ->
                new HashPlacement(
                        json.getJsonArray(BUCKETS).stream().map(String::valueOf).toList());
            case "range" -> readRanges(json);
            default -> new RegionPlacement(readRegions(json), readFallback(json));
        };
    }

    /** The whole strategy. */
    public static JsonObject save(Placement placement) {
        return placement instanceof HashPlacement hash
                ? JsonObject.of(KIND, "hash", BUCKETS, new JsonArray(hash.buckets()))
                : describe(placement);
    }

    /** The strategy as the API shows it, with only the number of each shard's buckets. */
    public static JsonObject describe(Placement placement) {
        return switch (placement) {
            case HashPlacement hash ->
                JsonObject.of(KIND, "hash", BUCKETS, new JsonObject(new LinkedHashMap<>(hash.countBuckets())));
            case RangePlacement(List<Range> ranges) ->
                JsonObject.of(
                        KIND,
                        "range",
                        "ranges",
                        new JsonArray(ranges.stream().map(PlacementJson::write).toList()));
            case RegionPlacement(List<Region> regions, Optional<String> fallback) ->
                JsonObject.of(
                                KIND,
                                "region",
                                "regions",
                                new JsonArray(regions.stream()
                                        .map(PlacementJson::write)
                                        .toList()))
                        .put("fallback", fallback.orElse(null));
        };
    }

    private static JsonObject write(Range range) {
        return JsonObject.of(SHARD, range.shard(), "from", range.from())
                .put("to", range.to() == RangePlacement.OPEN ? null : range.to());
    }

    private static JsonObject write(Region region) {
        return JsonObject.of(SHARD, region.shard(), "countries", new JsonArray(region.countries()))
                .put("area", region.area().isEmpty() ? null : GeoJsonArea.write(region.area()));
    }

    private static RangePlacement readRanges(JsonObject json) {
        requireFields(json, KIND, "ranges");
        return new RangePlacement(readList(json, "ranges", JsonObject.class, "objects")
                .map(range -> {
                    requireFields(range, SHARD, "from", "to");
                    int to = range.getValue("to") == null ? RangePlacement.OPEN : readNumber(range, "to");
                    return new Range(readName(range, SHARD), readNumber(range, "from"), to);
                })
                .toList());
    }

    private static List<Region> readRegions(JsonObject json) {
        requireFields(json, KIND, "regions", "fallback");
        return readList(json, "regions", JsonObject.class, "objects")
                .map(region -> {
                    requireFields(region, SHARD, "countries", "area");
                    String shard = readName(region, SHARD);
                    List<String> countries = readList(region, "countries", String.class, "country codes")
                            .map(code -> code.toUpperCase(Locale.ROOT))
                            .toList();
                    return new Region(shard, countries, GeoJsonArea.read(shard, region.getValue("area")));
                })
                .toList();
    }

    private static Optional<String> readFallback(JsonObject json) {
        return json.getValue("fallback") == null ? Optional.empty() : Optional.of(readName(json, "fallback"));
    }

    private static String readName(JsonObject json, String field) {
        if (json.getValue(field) instanceof String name) {
            return name;
        }
        throw PlacementFaults.invalid("\"" + field + "\" must be the name of a shard.");
    }

    private static int readNumber(JsonObject json, String field) {
        if (json.getValue(field) instanceof Integer number) {
            return number;
        }
        throw PlacementFaults.invalid("\"" + field + "\" must be an account number.");
    }

    private static <T> Stream<T> readList(JsonObject json, String field, Class<T> type, String elements) {
        Object value = Objects.requireNonNullElseGet(json.getValue(field), JsonArray::new);
        if (value instanceof JsonArray array && array.stream().allMatch(type::isInstance)) {
            return array.stream().map(type::cast);
        }
        throw PlacementFaults.invalid("\"" + field + "\" must be an array of " + elements + ".");
    }

    private static void requireFields(JsonObject json, String... allowed) {
        for (String field : json.fieldNames()) {
            if (!List.of(allowed).contains(field)) {
                throw PlacementFaults.invalid(
                        "Unknown field \"" + field + "\". Allowed here: " + String.join(", ", allowed) + ".");
            }
        }
    }
}
