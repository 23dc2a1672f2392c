package datapunk.lake.search.subject;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.DerivedRecords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Where the user was, and on which local day, from a {@link Question.Outline}. */
public final class TimelineOutline {
    /** Between two stays in one area, the user is taken to have remained in it for at most this long. */
    static final long MAX_GAP = Duration.ofDays(2).toMillis();

    final NavigableMap<Long, Stay> stays = new TreeMap<>();

    /** It is only filled for questions about moves, or about where the user was at some time. */
    final NavigableMap<Long, Move> moves = new TreeMap<>();

    /** Where each night was spent, by the day of its evening. */
    final Map<LocalDate, Site> nights = new HashMap<>();

    final RecordedDays recorded = new RecordedDays();

    private final NavigableMap<Long, Day> byStart = new TreeMap<>();
    private final Map<LocalDate, Day> byDate = new HashMap<>();
    private final ZoneId fallback;

    record Stay(long start, long end, Site site, boolean countsForArea) {}

    record Move(long start, long end, Site from, Site to, String mode, double metres) {}

    private record Day(LocalDate date, long start, long end, ZoneId zone) {}

    /** The outline may be empty. The zone applies on days without a stay or move. */
    TimelineOutline(JsonObject json, ZoneId fallback) {
        this.fallback = fallback;
        Map<Long, Locality> localities = new HashMap<>();
        List<Site> sites = new ArrayList<>(List.of(Site.UNKNOWN));
        for (JsonArray site : CallerData.listArrays(json, "sites")) {
            long cell = DerivedRecords.cell(site.getInteger(0), site.getInteger(1));
            sites.add(new Site(
                    site.getString(2),
                    site.getString(3),
                    localities.computeIfAbsent(cell, Gazetteer.load()::localityOfCell)));
        }
        for (JsonArray values : CallerData.listArrays(json, "days")) {
            var day = new Day(
                    LocalDate.ofEpochDay(values.getLong(0)),
                    values.getLong(1),
                    values.getLong(2),
                    ZoneId.of(values.getString(3)));
            byStart.put(day.start(), day);
            byDate.put(day.date(), day);
            recorded.add(day.date());
        }
        recorded.extend(json.getBoolean("earlier", false), json.getBoolean("later", false));
        for (JsonArray stay : CallerData.listArrays(json, "stays")) {
            stays.putIfAbsent(
                    stay.getLong(0),
                    new Stay(stay.getLong(0), stay.getLong(1), sites.get(stay.getInteger(2) + 1), stay.getBoolean(3)));
        }
        for (JsonArray move : CallerData.listArrays(json, "moves")) {
            Site from = sites.get(move.getInteger(2) + 1);
            Site to = sites.get(move.getInteger(3) + 1);
            moves.put(
                    move.getLong(0),
                    new Move(move.getLong(0), move.getLong(1), from, to, move.getString(4), move.getDouble(5)));
        }
        for (JsonArray night : CallerData.listArrays(json, "nights")) {
            nights.put(LocalDate.ofEpochDay(night.getLong(0) - 1), sites.get(night.getInteger(1) + 1));
        }
    }

    /** Finds the local day of an instant. */
    LocalDate findDay(long time, Site site) {
        return findKnownDay(time)
                .map(Day::date)
                .orElseGet(() -> LocalDate.ofInstant(Instant.ofEpochMilli(time), findZone(time, site)));
    }

    /** Finds the local day on which something ends. If that is at midnight, it is the day before. */
    public LocalDate findLastDay(long start, long end) {
        return findDay(Math.max(start, end - 1), Site.UNKNOWN);
    }

    /** Finds the zone of a site, or else that of the day. */
    public ZoneId findZone(long time, Site site) {
        return site.locality().countryCode().isEmpty()
                ? findKnownDay(time).map(Day::zone).orElse(fallback)
                : ZoneId.of(site.locality().timeZone());
    }

    /** Finds the first instant of a day. */
    long findStart(LocalDate date) {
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
    Site locate(long time) {
        Map.Entry<Long, Stay> before = stays.floorEntry(time);
        if (before != null && time <= before.getValue().end()) {
            return before.getValue().site();
        }
        Map.Entry<Long, Stay> after = stays.higherEntry(time);
        return before == null
                        || after == null
                        || after.getKey() - before.getValue().end() > MAX_GAP
                ? Site.UNKNOWN
                : before.getValue().site().widenTo(after.getValue().site());
    }

    boolean isFlying(long time) {
        Map.Entry<Long, Move> move = moves.lowerEntry(time);
        return move != null
                && time < move.getValue().end()
                && move.getValue().mode().equals("plane");
    }

    private Optional<Day> findKnownDay(long time) {
        return Optional.ofNullable(byStart.floorEntry(time))
                .map(Map.Entry::getValue)
                .filter(day -> time < day.end());
    }
}
