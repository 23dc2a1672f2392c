package datapunk.lake.app.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Days and years as the terminal tells them. */
class LifeTextTest {
    private static final LocalDate DATE = LocalDate.parse("2025-05-14");
    private static final Instant LATER = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void aDayIsToldInLocalTime() {
        var diary = new JsonObject("""
                {"diary": [{"date": "2025-05-14", "start": "2025-05-13T23:00:00Z", "end": "2025-05-14T23:00:00Z",
                  "zone": "Europe/Lisbon", "distance_m": 9200,
                  "stays": [{"start": "2025-05-13T20:00:00Z", "end": "2025-05-14T08:24:00Z", "place": {"name": "Hotel"}}],
                  "moves": [{"start": "2025-05-14T08:24:00Z", "end": "2025-05-14T08:38:00Z", "mode": "car",
                    "distance_m": 9200}]}]}""");
        assertEquals(
                List.of(
                        "Wednesday, 14 May 2025, Europe/Lisbon",
                        "",
                        "        – 09:24  Hotel",
                        "  09:24 – 09:38    car, 9.2 km",
                        "",
                        "  9.2 km travelled"),
                LifeText.day(DATE, diary, LATER));
    }

    @Test
    void whereTheClockIsAnotherOneTheTimeZoneIsNamed() {
        var diary = new JsonObject("""
                {"diary": [{"date": "2025-05-14", "start": "2025-05-13T22:00:00Z", "end": "2025-05-14T15:00:00Z",
                  "zone": "Europe/Amsterdam", "distance_m": 7750000,
                  "stays": [{"start": "2025-05-14T08:00:00Z", "end": "2025-05-14T15:00:00Z", "zone": "Asia/Tokyo",
                    "place": {"name": "Hotel"}}],
                  "moves": [{"start": "2025-05-13T20:00:00Z", "end": "2025-05-14T08:00:00Z", "mode": "plane",
                    "distance_m": 9300000}]}]}""");
        assertEquals(
                List.of(
                        "Wednesday, 14 May 2025, Europe/Amsterdam",
                        "",
                        "        – 10:00    plane, 9,300 km, began before midnight",
                        "",
                        "  Asia/Tokyo",
                        "  17:00 –        Hotel",
                        "",
                        "  7,750 km travelled"),
                LifeText.day(DATE, diary, LATER));
    }

    @Test
    void aDayOfWhichNothingIsKnownSaysSo() {
        assertEquals(
                List.of("No location data for Wednesday, 14 May 2025."),
                LifeText.day(DATE, new JsonObject("{\"diary\": []}"), LATER));
    }

    @Test
    void gapsAreRowsUpToNowAndAMoveBetweenThemNamesItsEnds() {
        var diary = new JsonObject("""
                {"diary": [{"date": "2025-05-14", "start": "2025-05-13T22:00:00Z", "end": "2025-05-14T22:00:00Z",
                  "zone": "Europe/Berlin", "distance_m": 4100, "stays": [],
                  "moves": [{"start": "2025-05-14T08:00:00Z", "end": "2025-05-14T08:10:00Z", "mode": "train",
                    "mode_detail": "light_rail", "distance_m": 4100, "from": {"name": "Mitte"}, "to": {"name": "Pankow"}}],
                  "gaps": [{"start": "2025-05-13T22:00:00Z", "end": "2025-05-14T08:00:00Z"},
                    {"start": "2025-05-14T08:10:00Z", "end": "2025-05-14T22:00:00Z"}]}]}""");
        assertEquals(
                List.of(
                        "        – 10:00  No data",
                        "  10:00 – 10:10    train (light rail), 4.1 km, from Mitte, to Pankow",
                        "  10:10 – 14:00  No data"),
                LifeText.day(DATE, diary, Instant.parse("2025-05-14T12:00:00Z")).subList(2, 5));
        assertEquals(
                "",
                LifeText.day(DATE, diary, Instant.parse("2025-05-14T08:12:00Z")).get(4));
    }

    @Test
    void aDayWithOnlyPointsCountsThem() {
        assertEquals(
                List.of("Wednesday, 14 May 2025: 9 points, but no stay or move."),
                LifeText.day(DATE, new JsonObject("{\"diary\": [], \"unassigned\": [{\"points\": 9}]}"), LATER));
    }

    @Test
    void aQuietYearHasNoEmptyLines() {
        var years = new JsonObject("""
                {"years": [{"year": 2026, "days": 1, "nights_away": 0, "trips": 0, "countries": [], "distance_m": {}}]}""");
        assertEquals(
                List.of("2026  1 day with data, 0 nights away on 0 trips"),
                LifeText.years(years, new JsonObject("{\"trips\": []}"), true));
    }
}
