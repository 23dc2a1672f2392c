package datapunk.lake.app.cli;

import datapunk.lake.app.cli.edit.DayEdits;
import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.DayClient;
import datapunk.lake.app.output.DayText;
import datapunk.lake.app.output.LifeText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that tell what the person did. */
final class LifeCommands {
    private LifeCommands() {}

    /** Tells one day. */
    @Command(name = "day", description = "Show the timeline of one day: stays, moves and their times.")
    static final class Day implements Callable<Integer> {
        @Mixin
        private GlobalOptions options = new GlobalOptions();

        @Mixin
        AccountOption account = new AccountOption();

        @Parameters(paramLabel = "DATE", description = "YYYY-MM-DD, today or yesterday.")
        private String date = "";

        @Override
        public Integer call() {
            LocalDate day = DateArgument.parse(date);
            try (var lake = options.requireRunning()) {
                JsonObject diary = lake.life("diary", day, day.plusDays(1));
                diary.put(
                        "unassigned",
                        lake.life("unassigned", day, day.plusDays(1)).getJsonArray("unassigned"));
                DayEdits edits = DayEdits.of(lake, day, diary);
                var client = new DayClient(lake, day, edits.zone());
                JsonArray health = client.health();
                JsonArray entries = diary.getJsonArray("diary").isEmpty() ? client.entries() : new JsonArray();
                if (options.json) {
                    if (!health.isEmpty()) {
                        diary.put("health", health);
                    }
                    if (!entries.isEmpty()) {
                        diary.put("entries", entries);
                    }
                    System.out.println(diary.mergeIn(edits.json()).encode());
                    return 0;
                }
                LifeText.day(day, diary, Instant.now()).forEach(options.terminal()::say);
                DayText.health(health).forEach(options.terminal()::say);
                DayText.entries(entries, edits.zone()).forEach(options.terminal()::say);
                edits.lines().forEach(options.terminal()::say);
                return 0;
            }
        }
    }

    /** Tells one year, or names all of them. */
    @Command(name = "year", description = "Show trips, countries and distances for one year, or for all years.")
    static final class Year implements Callable<Integer> {
        @Mixin
        private GlobalOptions options = new GlobalOptions();

        @Mixin
        AccountOption account = new AccountOption();

        @Parameters(arity = "0..1", paramLabel = "YEAR", description = "The year, such as 2019. Default: all years.")
        private @Nullable Integer year;

        @Override
        public Integer call() {
            if (year != null && (year < 1 || year > 9998)) {
                throw new UsageException("Invalid year \"" + year + "\". Use YYYY, such as 2019.");
            }
            LocalDate from = LocalDate.of(year == null ? 1 : year, 1, 1);
            LocalDate to = year == null ? LocalDate.of(9999, 1, 1) : from.plusYears(1);
            try (var lake = options.requireRunning()) {
                JsonObject years = lake.life("years", from, to);
                JsonObject trips = lake.life("trips", from, to);
                if (options.json) {
                    System.out.println(years.copy()
                            .put("trips", trips.getJsonArray("trips"))
                            .encode());
                    return 0;
                }
                LifeText.years(years, trips, year != null).forEach(options.terminal()::say);
                return 0;
            }
        }
    }
}
