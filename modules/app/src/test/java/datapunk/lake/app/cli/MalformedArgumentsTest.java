package datapunk.lake.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.cli.options.DateArgument;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Malformed arguments are usage errors, and are reported before a running lake is needed. */
class MalformedArgumentsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            day 2019-02-30                                           | Invalid date "2019-02-30". Use YYYY-MM-DD
            day +999999999-12-31                                     | Invalid date "+999999999-12-31"
            year 0                                                   | Invalid year "0"
            delete tomorrow 10:00 11:00                              | Invalid date "tomorrow"
            delete yesterday 10:00 25:00                             | Invalid time "25:00"
            edit exclude today 11:00 10:00                           | The end (10:00) must be later than the start (11:00).
            edit add-stay today 10:00 11:00 --at Home --end-date 1.2 | Invalid date "1.2"
            edit note --day 2019-13-01                               | Invalid date "2019-13-01"
            edit note --trip soon                                    | Invalid date "soon"
            devices journals phone --before 31.3.2026                | Invalid date "31.3.2026"
            devices forget phone 2026-02-30 --yes                    | Invalid date "2026-02-30"
            devices add phone --days 0                               | Invalid --days "0"
            geofences add Home                                       | exactly one of --place, --at and --file
            geofences add Home --at 1,2 --place Home                 | exactly one of --place, --at and --file
            geofences add Home --at -122.4,37.8                      | latitude first
            geofences add Home --at 1,2 --radius NaN                 | Invalid --radius "NaN"
            geofences add --file home.geojson --radius 50            | cannot be combined
            geofences change home                                    | Specify --name, --at, --radius or --file.
            geofences visits home --from 2020-01-02 --to 2020-01-01  | must not be before --from
            geofences visits home --limit 1001                       | Invalid --limit "1001"
            geofences visits home --zone Mars                        | Invalid time zone "Mars"
            cache set tiles bytes=much                               | Invalid bytes "much"
            import file --zone Mars/Olympus                          | Mars/Olympus
            search                                                   | Specify a query or a filter.
            search ramen -hotel                                      | To exclude a word, put -- before the query
            search ramen --lmit 5                                    | Unknown option "--lmit"
            search ramen --limit 0                                   | Invalid --limit "0"
            search ramen --mode fuzzy                                | Invalid --mode "fuzzy"
            search --from 2020-01-02 --to 2020-01-01                 | must not be before --from
            search ramen --zone Mars                                 | Invalid time zone "Mars"
            search ramen --status                                    | Use only one of
            search --meaning yes                                     | Invalid --meaning "yes"
            keys add Assistant                                       | --kinds
            keys add Assistant --kinds email                         | Unknown kind of data "email"
            reread                                                   | Specify either an import ID or --all.
            accounts add Anna --home Germany                         | Invalid --home "Germany"
            accounts add Anna --home -122.4,37.8                     | latitude first
            shard strategy random                                    | Unknown strategy "random"
            shard strategy hash main=1                               | takes no rules
            shard strategy hash --fallback main                      | --fallback applies only
            shard strategy --fallback main                           | --fallback applies only
            shard strategy range                                     | Specify at least one rule
            shard strategy range main=500                            | Invalid range "main=500"
            shard strategy range main=1-99999999999                  | Invalid range
            shard strategy region eu=                                | Invalid region "eu="
            shard strategy region eu=DE,                             | Invalid region "eu=DE,"
            shard strategy region us=americas.geojson                | us=@americas.geojson
            shard strategy region us=@missing.geojson                | missing.geojson does not exist
            shard strategy region us=@pom.xml                        | pom.xml is not GeoJSON
            """)
    void aMalformedArgumentExitsWithTwo(String words, String message) {
        var errors = new StringWriter();
        int code = new CommandRunner(new CommandLine(new LakeCommand()).setErr(new PrintWriter(errors, true)))
                .run(words.split(" "));
        assertEquals(2, code, errors.toString());
        assertTrue(errors.toString().contains(message), errors.toString());
    }

    @ParameterizedTest
    @CsvSource({"today, 2024-03-01", "Yesterday, 2024-02-29", "2019-10-12, 2019-10-12"})
    void relativeDatesUseTheLocalDay(String text, LocalDate expected) {
        Clock clock = Clock.fixed(Instant.parse("2024-02-29T23:30:00Z"), ZoneId.of("Europe/Berlin"));
        assertEquals(expected, DateArgument.parse(text, clock));
    }
}
