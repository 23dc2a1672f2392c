package datapunk.lake.formats.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ZoneDisplayNamesTest {
    private static CollectingSink read(String zone, String more, ReadOptions options) {
        String calendar =
                "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART" + (zone.isEmpty() ? "" : ";TZID=\"" + zone + "\"")
                        + ":20210703T100000\n" + more + "END:VEVENT\nEND:VCALENDAR\n";
        return CollectingSink.of(new CalendarReader(), calendar.getBytes(StandardCharsets.UTF_8), options);
    }

    private static void assertStart(String utc, CollectingSink sink, String message) {
        Span span = sink.only(ObservationKind.EVENT).span();
        assertEquals(
                Instant.parse("2021-07-03T" + utc + ":00Z").toEpochMilli(),
                span.start().orElseThrow(),
                message);
    }

    private static void assertStart(String utc, String zone) {
        assertStart(utc, read(zone, "", ReadOptions.NONE), zone);
    }

    @Test
    void thePlacesDecideAboutDaylightSavingTime() {
        assertStart("08:00", "(UTC+01:00) Amsterdam, Berlin, Bern, Rome, Stockholm, Vienna");
        assertStart("08:00", "(GMT+01.00) Sarajevo/Warsaw/Zagreb");
        assertStart("09:00", "(UTC+01:00) West Central Africa");
        assertStart("09:00", "(GMT) Greenwich Mean Time : Dublin, Edinburgh, Lisbon, London");
        assertStart("10:00", "(UTC) Coordinated Universal Time");
        assertStart("16:00", "(UTC-07:00) Mountain Time (US & Canada)");
        assertStart("17:00", "(UTC-07:00) Arizona");
        assertStart("04:30", "(UTC+05:30) Chennai, Kolkata, Mumbai, New Delhi");
        assertEquals(List.of(), read("(UTC-07:00) Arizona", "", ReadOptions.NONE).assumptions);
    }

    @Test
    void otherLanguagesAndFormsAreRead() {
        assertStart("08:00", "(UTC+01:00) Bruxelles, Copenhague, Madrid, Paris");
        assertStart("09:00", "(UTC+00:00) Дублин, Эдинбург, Лиссабон, Лондон");
        assertStart("10:00", "(UTC) 協定世界時");
        assertStart("16:00", "(UTC-07:00) 山地时间(美国和加拿大)");
        assertStart("17:00", "(UTC-07:00) アリゾナ");
        assertStart("08:00", "Mitteleuropäische Zeit");
        assertStart("08:00", "W. Europe Daylight Time");
        assertStart("14:00", "Eastern Time (US & Canada)");
        assertStart("09:00", "GMT+0100");
    }

    @Test
    void aGuessIsReportedAndCanBeReplaced() {
        String name = "(UTC+02:00) Somewhere";
        assertTrue(read(name, "", ReadOptions.NONE).assumptions.getFirst().contains("assumed Europe/Bucharest"));
        assertStart("08:00", read(name, "", ReadOptions.NONE.withZone(ZoneId.of("Africa/Maputo"))), name);
        CollectingSink unknown = read("Custom", "", ReadOptions.NONE);
        assertTrue(unknown.assumptions.getFirst().contains("\"Custom\" is unknown"));
        assertTrue(unknown.only(ObservationKind.EVENT).attributes().contains("\"floating\":true"));
    }

    @Test
    void aFloatingTimeWithAPositionIsConverted() {
        assertStart("01:00", read("", "GEO:35.32;139.55\n", ReadOptions.NONE), "Kamakura");
    }
}
