package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.place.PlaceNameApi.AppointmentLocation;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.text.WordPattern;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Window;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the locations of the appointments that took place during the latest visits to a place. */
public final class AppointmentLocations {
    private static final int MAX_VISITS = 100;
    private static final int MAX_LOCATIONS = 3;
    private static final int MAX_LENGTH = 200;

    /** An online meeting does not say where the user was. */
    private static final Pattern ONLINE =
            WordPattern.compile("(?i)://|www\\.|\\b(zoom|teams|google meet|webex|skype|facetime|online)\\b");

    private AppointmentLocations() {}

    /** Lists the most frequent locations for the place with this centre, in 1e-7 degrees. */
    public static List<AppointmentLocation> find(LakeSnapshot snapshot, int lon, int lat) {
        List<Window> visits = snapshot.rows("visits", lon, lat).reversed().stream()
                .limit(MAX_VISITS)
                .map(row -> new Window(row.getLong(0) * 1000, row.getLong(1) * 1000))
                .toList();
        ZoneId zone = WallClock.zoneAt(lon / 1e7, lat / 1e7);
        List<Window> localVisits = visits.stream()
                .map(visit -> new Window(toWallClock(visit.from(), zone), toWallClock(visit.to(), zone)))
                .toList();
        Map<UUID, BitSet> attended = new HashMap<>();
        for (Calendar.Appointment appointment : Calendar.of(snapshot)) {
            for (int i = 0; i < visits.size() && !appointment.isWholeDay(); i++) {
                if (isDuring(appointment.occurrences(), (appointment.isWallClock() ? localVisits : visits).get(i))) {
                    attended.computeIfAbsent(appointment.id(), _ -> new BitSet())
                            .set(i);
                }
            }
        }
        Map<String, BitSet> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Row row : snapshot.rows("entry_events", (Object) attended.keySet().toArray(UUID[]::new))) {
            BitSet during = attended.get(row.getUUID(ItemScan.ID));
            readName(row)
                    .ifPresent(name ->
                            byName.computeIfAbsent(name, _ -> new BitSet()).or(during));
        }
        return byName.entrySet().stream()
                .map(one -> new AppointmentLocation(one.getKey(), one.getValue().cardinality()))
                .sorted(Comparator.comparingInt(AppointmentLocation::visits).reversed())
                .limit(MAX_LOCATIONS)
                .toList();
    }

    private static long toWallClock(long time, ZoneId zone) {
        return time + zone.getRules().getOffset(Instant.ofEpochMilli(time)).getTotalSeconds() * 1000L;
    }

    /** The visit must cover a third of an occurrence, which a stop on the way to it does not. */
    private static boolean isDuring(Occurrences occurrences, Window visit) {
        return occurrences.mayOverlap(visit)
                && occurrences
                        .between(visit.from(), visit.to())
                        .limit(MAX_VISITS)
                        .anyMatch(span -> {
                            long start = span.start().orElseThrow();
                            long end = span.end().orElse(start);
                            return 3 * (Math.min(end, visit.to()) - Math.max(start, visit.from())) >= end - start;
                        });
    }

    /** A property that is repeated is an array, and one with parameters is an object. */
    private static String readProperty(@Nullable Object value) {
        return switch (value) {
            case String text -> text;
            case JsonArray several when !several.isEmpty() -> readProperty(several.getValue(0));
            case JsonObject withParameters -> readProperty(withParameters.getValue("value"));
            case null, default -> "";
        };
    }

    /** Calendars write the name first, and then the address after a comma or a line break. */
    private static Optional<String> readName(Row row) {
        var fields = new JsonObject(Objects.requireNonNullElse(row.getString(ItemScan.ATTRIBUTES), "{}"));
        if (readProperty(fields.getValue("STATUS")).equalsIgnoreCase("CANCELLED")) {
            return Optional.empty();
        }
        return Stream.of(readProperty(fields.getValue("LOCATION")).split("[,;\\p{Cc}]"))
                .map(String::strip)
                .filter(part -> part.codePoints().anyMatch(Character::isLetter))
                .findFirst()
                .filter(name ->
                        name.length() <= MAX_LENGTH && !ONLINE.matcher(name).find());
    }
}
