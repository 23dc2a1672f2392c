package datapunk.lake.formats.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class WrittenTimeTest {
    private static final long SUMMER = Instant.parse("2021-07-01T00:00:00Z").toEpochMilli();
    private static final long WINTER = Instant.parse("2021-01-01T00:00:00Z").toEpochMilli();

    private static OptionalInt offset(String name, long export) {
        return new TimeZones(Optional.empty(), OptionalLong.of(export), new CollectingSink()).offset(name, "Jan 5");
    }

    private static void assertTime(String expected, String written) {
        assertEquals(
                Optional.of(LocalDateTime.parse(expected)),
                WrittenTime.parse(Words.inOneLine(written))
                        .map(time -> LocalDateTime.ofEpochSecond(time.local() / 1000, 0, ZoneOffset.UTC)),
                written);
    }

    @Test
    void everyLanguageWritesTheSameEvening() {
        for (String written : List.of(
                "Jan 31, 2018, 10:54:50 PM",
                "Jan 31, 2018, 10:54:50\u202fPM UTC",
                "31 Jan 2018, 22:54:50 GMT",
                "31.01.2018, 22:54:50 MEZ",
                "31 janv. 2018, 22:54:50 UTC+1",
                "31 janv. 2018, 22 h 54 min 50 s CET",
                "31 ene 2018, 10:54:50\u00a0p.\u00a0m. COT",
                "31 gen 2018, 22:54:50 CET",
                "31 de jan. de 2018 22:54:50 BRT",
                "31/01/2018, 22:54:50 WET",
                "31 jan. 2018 22:54:50 CET",
                "31 sty 2018, 22:54:50 CET",
                "31 Oca 2018 22:54:50 TRT",
                "31 янв. 2018 г., 22:54:50 MSK",
                "2018/01/31 22:54:50 JST",
                "2018年1月31日 22:54:50 GMT+8",
                "2018年1月31日下午10:54:50",
                "2018. 1. 31. 오후 10:54:50 KST",
                "31. jan. 2018 22.54.50 CET",
                "31.1.2018 klo 22.54.50 UTC+2",
                "2018. jan. 31. 22:54:50 CET",
                "22:54:50 31 thg 1, 2018",
                "31 ม.ค. 2561 22:54:50",
                "٣١\u200f/٠١\u200f/٢٠١٨، ١٠:٥٤:٥٠ م",
                "31. sij 2018. 22:54:50 CET")) {
            assertTime("2018-01-31T22:54:50", written);
        }
    }

    @Test
    void allMonthsOfManyLanguagesAreKnown() {
        for (String language :
                "en en-GB de fr es es-419 it pt-BR pt-PT nl pl tr ru ja zh-CN zh-TW ko sv da nb fi cs hu uk el id hr"
                        .split(" ")) {
            var format = DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM)
                    .withLocale(Locale.forLanguageTag(language));
            for (Month month : Month.values()) {
                LocalDateTime time = LocalDate.of(2019, month, 21).atTime(0, 7, 9);
                assertTime(time.toString(), format.format(time));
            }
        }
    }

    @Test
    void croatianMonthsAreNotThoseOfPolishWithTheSameName() {
        assertTime("2020-10-05T10:00:00", "5. lis 2020. 10:00:00 CEST");
        assertTime("2020-11-05T10:00:00", "5 lis 2020, 10:00:00 CET");
    }

    @Test
    void midnightAndNoonOfTwelveHoursAreApart() {
        assertTime("2018-01-31T00:01:02", "Jan 31, 2018, 12:01:02 AM PST");
        assertTime("2018-01-31T12:01:02", "Jan 31, 2018, 12:01:02 PM PST");
    }

    @Test
    void secondsMayBeMissing() {
        assertTime("2018-01-31T22:54:00", "Jan 31, 2018, 10:54 PM");
        assertTime("2018-01-31T22:54:00", "31.01.2018, 22:54");
    }

    @Test
    void textsWithoutATimeAreNone() {
        for (String text : List.of(
                "",
                "Daft Punk",
                "Jan 31, 2018",
                "2018",
                "10:54:50 PM",
                "31 Foo 2018, 22:54:50",
                "1:2:3 4:5:6 7:8:9 1")) {
            assertTrue(WrittenTime.parse(text).isEmpty(), text);
        }
        assertTrue(WrittenTime.parse("Feb 31, 2018, 10:54:50 PM").isEmpty());
    }

    @Test
    void aNameOfATimeZoneIsOneOffsetInAllSeasons() {
        assertEquals(120, offset("CEST", WINTER).getAsInt());
        assertEquals(-210, offset("NST", SUMMER).getAsInt());
        assertTrue(offset("XYZ", SUMMER).isEmpty());
    }

    @Test
    void theMomentOfTheExportTellsWhichOfTwoTimeZonesIsMeant() {
        assertEquals(60, offset("BST", SUMMER).getAsInt(), "London");
        assertEquals(360, offset("BST", WINTER).getAsInt(), "Dhaka");
        assertEquals(-360, offset("CST", WINTER).getAsInt(), "Chicago");
        assertEquals(480, offset("CST", SUMMER).getAsInt(), "Shanghai");
    }

    @Test
    void offsetsMayBeNumbers() {
        assertEquals(
                330,
                WrittenTime.parse("31 Jan 2018, 22:54:50 GMT+5:30")
                        .orElseThrow()
                        .offset());
        assertEquals(
                -180,
                WrittenTime.parse("31 Jan 2018, 22:54:50 UTC\u221203:00")
                        .orElseThrow()
                        .offset());
    }
}
