package datapunk.lake.web.request;

import datapunk.lake.bus.Fault;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Reads the parameters of an address; an invalid one is a fault that says what to send. */
public final class Params {
    private final Map<String, String> path;
    private final MultiMap query;

    /** The parameters of a query. */
    public Params(MultiMap query) {
        this(Map.of(), query);
    }

    /** Those in the path, and those of the query with other names. */
    public Params(Map<String, String> path, MultiMap query) {
        this.path = path;
        this.query = query;
    }

    /** A parameter of the path. */
    public static String path(RoutingContext ctx, String name) {
        return Objects.requireNonNullElse(ctx.pathParam(name), "");
    }

    /** Reads the UUID in the path parameter {@code id}. */
    public static UUID readId(RoutingContext ctx, Supplier<RuntimeException> invalid) {
        try {
            return UUID.fromString(path(ctx, "id"));
        } catch (IllegalArgumentException _) {
            throw invalid.get();
        }
    }

    /** A parameter as text, unless it is absent or empty. */
    public Optional<String> text(String name) {
        return Optional.ofNullable(path.containsKey(name) ? path.get(name) : query.get(name))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    /** A parameter that is {@code true} or {@code false}. */
    public boolean flag(String name, boolean otherwise) {
        String text = text(name).orElse(String.valueOf(otherwise));
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw malformed(name, "must be true or false, not \"" + brief(text) + "\".");
        };
    }

    /** A whole number within bounds, both included. */
    public int integer(String name, int otherwise, int min, int max) {
        return (int) integer(name, (long) otherwise, min, max);
    }

    /** A whole number within bounds, both included. */
    public long integer(String name, long otherwise, long min, long max) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            long value = Long.parseLong(text.get());
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw outOfRange(name, text.get(), min, max);
        }
        throw outOfRange(name, text.get(), min, max);
    }

    private static RuntimeException outOfRange(String name, String text, long min, long max) {
        String bounds = max == Long.MAX_VALUE ? "of at least " + min : "from " + min + " to " + max;
        return malformed(name, "must be a whole number " + bounds + ", not \"" + brief(text) + "\".");
    }

    /** A required number between {@code -max} and {@code max}. */
    public double degrees(String name, double max) {
        String text = text(name)
                .orElseThrow(() -> malformed(name, "is missing. Use degrees from " + -max + " to " + max + "."));
        double value = number(name, text);
        if (!(Math.abs(value) <= max)) {
            throw malformed(name, "must be between " + -max + " and " + max + " degrees, not " + brief(text) + ".");
        }
        return value;
    }

    /** The name of the time zone in {@code zone}; UTC by default. */
    public String zone() {
        String zone = text("zone").orElse("UTC");
        if (!ZoneId.getAvailableZoneIds().contains(zone)) {
            throw malformed("zone", "must be a time zone such as Europe/Berlin.");
        }
        return zone;
    }

    /** Parses a finite decimal number from a parameter. */
    public static double number(String name, String text) {
        try {
            double value = Double.parseDouble(text.strip());
            if (Double.isFinite(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw malformed(name, "must contain decimal numbers, not \"" + brief(text) + "\".");
        }
        throw malformed(name, "must contain finite numbers, not \"" + brief(text) + "\".");
    }

    /** The fault of an invalid parameter. */
    public static RuntimeException malformed(String name, String sentence) {
        return Fault.user("parameter-malformed", "Parameter " + name + " " + sentence)
                .exception();
    }

    /** The start of a text, to quote in an error. */
    public static String brief(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "…";
    }

    /** Whether a text is a complete UUID. */
    public static boolean isId(String text) {
        return text.matches("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    }
}
