package datapunk.lake.search.subject;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.DerivedRecords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where the user was, and on which local day, from a {@link Question.Outline}. */
public final class TimelineOutline {
    /** Between two stays in one area, the user is taken to have remained in it for at most this long. */
    static final long MAX_GAP = Duration.ofDays(2).toMillis();

    final TimeIndex<Stay> stays = new TimeIndex<>();

    /** It is only filled for questions about moves, or about where the user was at some time. */
    final TimeIndex<Move> moves = new TimeIndex<>();

    /** Where each night was spent, by the day of its evening. It is only filled for questions about nights or sleep. */
    final Map<LocalDate, Site> nights = new HashMap<>();

    final RecordedDays recorded = new RecordedDays();

    private final TimeIndex<Day> byStart = new TimeIndex<>();
    private final Map<LocalDate, Day> byDate = new HashMap<>();
    private final List<Site> sites = new ArrayList<>(List.of(Site.UNKNOWN));
    private final Map<String, ZoneId> zones = new HashMap<>();
    private final ZoneId fallback;

    /** A stay. One that does not count for its area is a transfer, such as a change of planes. */
    public record Stay(long start, long end, Site site, boolean countsForArea) {}

    record Move(long start, long end, Site from, Site to, String mode, double metres) {}

    private record Day(LocalDate date, long start, long end, ZoneId zone) {}

    /** The outline may be empty. The zone applies on days without a stay or move. */
    public TimelineOutline(JsonObject json, ZoneId fallback) {
        this.fallback = fallback;
        Map<Long, Locality> localities = new HashMap<>();
        for (JsonArray site : CallerData.listArrays(json, "sites")) {
            long cell = DerivedRecords.cell(site.getInteger(0), site.getInteger(1));
            sites.add(new Site(
                    site.getString(2),
                    site.getString(3),
                    localities.computeIfAbsent(cell, Gazetteer.load()::localityOfCell)));
        }
        JsonArray words = json.getJsonArray("words", JsonArray.of());
        readDays(decode(json, "days"), words);
        recorded.extend(json.getBoolean("earlier", false), json.getBoolean("later", false));
        Function<LongBuffer, Site> site = table -> sites.get(((int) table.get()) + 1);
        for (LongBuffer table = decode(json, "stays"); table.hasRemaining(); ) {
            var stay = new Stay(table.get(), table.get(), site.apply(table), table.get() == 1);
            stays.add(stay.start(), stay);
        }
        for (LongBuffer table = decode(json, "moves"); table.hasRemaining(); ) {
            var move = new Move(
                    table.get(),
                    table.get(),
                    site.apply(table),
                    site.apply(table),
                    words.getString((int) table.get()),
                    (double) table.get());
            moves.add(move.start(), move);
        }
        for (LongBuffer table = decode(json, "nights"); table.hasRemaining(); ) {
            nights.put(LocalDate.ofEpochDay(table.get() - 1), site.apply(table));
        }
    }

    private static LongBuffer decode(JsonObject json, String table) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(json.getString(table, "")))
                .asLongBuffer();
    }

    private void readDays(LongBuffer table, JsonArray words) {
        while (table.hasRemaining()) {
            var day = new Day(
                    LocalDate.ofEpochDay(table.get()),
                    table.get(),
                    table.get(),
                    zones.computeIfAbsent(words.getString((int) table.get()), ZoneId::of));
            byStart.add(day.start(), day);
            byDate.put(day.date(), day);
            recorded.add(day.date());
        }
    }

    /** Finds the local day of an instant. */
    public LocalDate findDay(long time, Site site) {
        Day day = findKnownDay(time);
        return day != null ? day.date() : LocalDate.ofInstant(Instant.ofEpochMilli(time), findZone(time, site));
    }

    /** Finds the local day on which something ends. If that is at midnight, it is the day before. */
    public LocalDate findLastDay(long start, long end) {
        return findDay(Math.max(start, end - 1), Site.UNKNOWN);
    }

    /** Finds the zone of a site, or else that of the day. */
    public ZoneId findZone(long time, Site site) {
        return site.locality().countryCode().isEmpty()
                ? Optional.ofNullable(findKnownDay(time)).map(Day::zone).orElse(fallback)
                : zones.computeIfAbsent(site.locality().timeZone(), ZoneId::of);
    }

    /** Finds the first instant of a day. */
    public long findStart(LocalDate date) {
        Day day = byDate.get(date);
        Day before = byDate.get(date.minusDays(1));
        if (day != null) {
            return day.start();
        }
        return before != null
                ? before.end()
                : date.atStartOfDay(fallback).toInstant().toEpochMilli();
    }

    /** Finds the place of the stay at an instant, or else what the stays before and after it have in common. */
    public Site locate(long time) {
        Stay before = stays.findUntil(time);
        if (before != null && time <= before.end()) {
            return before.site();
        }
        Stay after = stays.findFrom(time + 1);
        return before == null || after == null || after.start() - before.end() > MAX_GAP
                ? Site.UNKNOWN
                : before.site().widenTo(after.site());
    }

    /** Lists the stays that overlap a day, cut to it. */
    public List<Stay> listStays(LocalDate day) {
        long start = findStart(day);
        long end = findStart(day.plusDays(1));
        return Stream.concat(Stream.ofNullable(stays.findUntil(start - 1)), stays.listBetween(start, end).stream())
                .filter(stay -> stay.end() >= start)
                .map(stay -> new Stay(
                        Math.max(start, stay.start()), Math.min(end, stay.end()), stay.site(), stay.countsForArea()))
                .toList();
    }

    /** Finds the name of a place that has a stay in the period. */
    Optional<String> findPlaceName(String placeId) {
        return sites.stream()
                .filter(site -> site.placeId().equals(placeId))
                .map(Site::name)
                .findFirst();
    }

    boolean isFlying(long time) {
        Move move = moves.findUntil(time - 1);
        return move != null && time < move.end() && move.mode().equals("plane");
    }

    private @Nullable Day findKnownDay(long time) {
        Day day = byStart.findUntil(time);
        return day != null && time < day.end() ? day : null;
    }
}
