package datapunk.lake.web.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads what the map formats need from an element of a JSON list. */
final class Elements {
    private Elements() {}

    static boolean isRoute(JsonObject element) {
        return element.containsKey("path");
    }

    /** Longitude first: one position of a place, several of a route. */
    static List<JsonArray> positions(JsonObject element) {
        if (element.getValue("path") instanceof JsonArray path) {
            return IntStream.range(0, path.size()).mapToObj(path::getJsonArray).toList();
        }
        return element.containsKey("lon")
                ? List.of(JsonArray.of(element.getValue("lon"), element.getValue("lat")))
                : List.of();
    }

    /** The time of each position of a route; spread evenly if the route has no times of its own. */
    static List<String> times(JsonObject route) {
        Instant start = route.getInstant("start");
        Duration length = Duration.between(start, route.getInstant("end"));
        JsonArray seconds = route.getJsonArray("seconds", JsonArray.of());
        int last = route.getJsonArray("path").size() - 1;
        return IntStream.rangeClosed(0, last)
                .mapToObj(i -> i == 0 || i == last || seconds.size() != last + 1
                        ? length.multipliedBy(i).dividedBy(Math.max(last, 1))
                        : Duration.ofSeconds(Math.clamp(seconds.getLong(i), 0, length.toSeconds())))
                .map(offset -> start.plus(offset).toString())
                .toList();
    }

    /** A coordinate without an exponent, which the GPX schema forbids. */
    static String decimal(JsonArray position, int index) {
        return BigDecimal.valueOf(position.getDouble(index)).toPlainString();
    }

    static String title(JsonObject element) {
        return Optional.ofNullable(element.getJsonObject("place"))
                .map(place -> place.getString("name"))
                .or(() -> Optional.ofNullable(element.getString("name")))
                .or(() -> Optional.ofNullable(element.getString("mode")))
                .or(() -> Optional.ofNullable(element.getString("town")))
                .orElse("");
    }

    /** An XML element with this text. Characters that XML 1.0 forbids become U+FFFD. */
    static String xml(String tag, String text) {
        var out = new StringBuilder("<").append(tag).append('>');
        text.codePoints().forEach(c -> {
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '\r' -> out.append("&#13;");
                default -> out.appendCodePoint(isXmlCharacter(c) ? c : 0xfffd);
            }
        });
        return out.append("</").append(tag).append('>').toString();
    }

    private static boolean isXmlCharacter(int c) {
        return c == '\t' || c == '\n' || (c >= 0x20 && c < 0xd800) || (c >= 0xe000 && c <= 0xfffd) || c >= 0x10000;
    }
}
