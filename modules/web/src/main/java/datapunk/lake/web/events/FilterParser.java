package datapunk.lake.web.events;

import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.EventFilter;
import datapunk.lake.web.api.AreaParser;
import datapunk.lake.web.request.Params;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads {@code type}, {@code device}, {@code geofence} and {@code bbox}; all but the last are lists, with commas or repeated. */
final class FilterParser {
    static final List<String> NAMES = List.of("type", "device", "geofence", "bbox");

    private static final int MOST_IDS = 200;
    private static final Pattern ID = Pattern.compile("[a-z0-9-]{1,100}");

    private FilterParser() {}

    /** Without a type, a geofence asks for crossings, a device or box for positions, and nothing for everything. */
    static EventFilter of(MultiMap query) {
        Set<String> devices = readIds(query, "device", "/api/live/devices");
        Set<String> geofences = readIds(query, "geofence", "/api/geofences");
        if (query.contains("polygon")) {
            throw Params.malformed("polygon", "is not supported for events. Use bbox.");
        }
        Optional<Area.Box> box = AreaParser.of(new Params(query)).map(Area.Box.class::cast);
        Set<Event.Type> types =
                list(query, "type").stream().map(FilterParser::type).collect(Collectors.toSet());
        if (types.isEmpty() && !geofences.isEmpty()) {
            types = Set.of(Event.Type.ENTER, Event.Type.LEAVE);
        } else if (types.isEmpty()) {
            types = devices.isEmpty() && box.isEmpty() ? Set.of(Event.Type.values()) : Set.of(Event.Type.POSITION);
        }
        return new EventFilter(types, devices, box, geofences);
    }

    private static Set<String> readIds(MultiMap query, String name, String source) {
        Set<String> ids = list(query, name);
        if (ids.size() > MOST_IDS || !ids.stream().allMatch(ID.asMatchPredicate())) {
            throw Params.malformed(name, "must contain at most " + MOST_IDS + " IDs from GET " + source + ".");
        }
        return ids;
    }

    /** The same from fields that are arrays or texts. */
    static EventFilter of(JsonObject json) {
        MultiMap query = MultiMap.caseInsensitiveMultiMap();
        for (String name : NAMES) {
            Object value = json.getValue(name);
            query.add(
                    name,
                    value instanceof JsonArray array
                            ? array.stream().map(String::valueOf).collect(Collectors.joining(","))
                            : Objects.toString(value, ""));
        }
        return of(query);
    }

    private static Event.Type type(String code) {
        return Event.Type.of(code)
                .orElseThrow(() ->
                        Params.malformed("type", "must be one or more of position, import, days, enter and leave."));
    }

    private static Set<String> list(MultiMap query, String name) {
        return query.getAll(name).stream()
                .flatMap(text -> Arrays.stream(text.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.toSet());
    }
}
