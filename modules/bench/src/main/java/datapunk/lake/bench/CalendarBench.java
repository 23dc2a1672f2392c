package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the CPU time of a day's entries with and without a large calendar of recurring events. */
@Command(
        name = "calendar",
        description = "Request the entries of days with many recurring events and compare with none.",
        mixinStandardHelpOptions = true)
final class CalendarBench extends ServerBench {
    private static final LocalDate FIRST = LocalDate.of(2010, 1, 1);
    private static final int DAYS = 15 * 365;
    private static final DateTimeFormatter DATE = DateTimeFormatter.BASIC_ISO_DATE;

    @Option(names = "--events", defaultValue = "5000", description = "Recurring events (${DEFAULT-VALUE}).")
    private int events;

    @Option(names = "--endless", description = "Let no series end, so that each day has hundreds of occurrences.")
    private boolean endless;

    @Option(names = "--requests", defaultValue = "1000", description = "Days in each run (${DEFAULT-VALUE}).")
    private int requests;

    @Option(names = "--runs", defaultValue = "5", description = "Alternating runs after a warm-up (${DEFAULT-VALUE}).")
    private int runs;

    /** What the requests of one run cost, and how many entries they returned. */
    private record Run(double cpuMillis, double entries) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path calendar = folder.resolve("calendar.ics");
        settings.put("LAKE_CACHE_WARMING", "false");
        List<Run> without = new ArrayList<>();
        List<Run> with = new ArrayList<>();
        List<Double> first = new ArrayList<>();
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            for (int run = 0; run <= Math.max(1, runs); run++) {
                without.add(run(lake, postgres, run, requests));
                // A different calendar each time, so that nothing is reused from the run before.
                Files.writeString(calendar, calendar().replace("UID:", "UID:" + run));
                StartedImport started = lake.importFile(calendar);
                if (lake.awaitEnd(started).getLong("stored") != events) {
                    throw new IOException("the calendar was not imported: " + lake.ledger(started));
                }
                new SearchClient(lake).awaitWords(events);
                first.add(run(lake, postgres, runs + 1 + run, 1).cpuMillis());
                with.add(run(lake, postgres, run, requests));
                say("without: " + without.getLast() + ", with: " + with.getLast());
                lake.undo(started.id());
            }
        }
        without.removeFirst();
        with.removeFirst();
        put("recurring_entries_per_day", median(with, Run::entries) - median(without, Run::entries));
        put("none_cpu_ms", median(without, Run::cpuMillis));
        put("recurring_cpu_ms", median(with, Run::cpuMillis));
        put("recurring_first_cpu_ms", median(first, Double::doubleValue));
        put("recurring_cpu_ratio", median(with, Run::cpuMillis) / median(without, Run::cpuMillis));
    }

    /** Requests days of the calendar's last five years. No day is repeated, so no response comes from the cache. */
    private Run run(LakeProcess lake, PrivatePostgres postgres, int run, int count)
            throws IOException, InterruptedException {
        long[] entries = {0};
        Cpu.Cost cost = Cpu.of(postgres.pid(), lake.pid(), () -> {
            for (int i = 0; i < count; i++) {
                Instant from = FIRST.plusDays(DAYS - 1 - i * 7L % 1825)
                        .atStartOfDay(ZoneId.of("Europe/Berlin"))
                        .toInstant()
                        .plusSeconds(run)
                        .plusMillis(i / 1825);
                String path = "/api/entries?zone=Europe/Berlin&from=" + from + "&to=" + from.plus(Duration.ofDays(1));
                entries[0] +=
                        lake.json(path, lake.key()).getJsonArray("entries").size();
            }
        });
        return new Run(1000 * cost.cpu() / count, (double) entries[0] / count);
    }

    /** Fifteen years of birthdays, which never end, and of meetings, which end within two years. */
    private String calendar() {
        var random = new SplittableRandom(1);
        var text = new StringBuilder("BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:bench\n");
        for (int i = 0; i < events; i++) {
            LocalDate day = FIRST.plusDays(random.nextInt(DAYS));
            text.append("BEGIN:VEVENT\nUID:" + i + "@example.org\nSUMMARY:Event " + i + "\n")
                    .append(i % 5 < 2 ? birthday(day) : meeting(day, random))
                    .append("END:VEVENT\n");
        }
        return text + "END:VCALENDAR\n";
    }

    private static String birthday(LocalDate day) {
        return "DTSTART;VALUE=DATE:" + DATE.format(day.minusYears(30)) + "\nRRULE:FREQ=YEARLY\n";
    }

    private String meeting(LocalDate day, SplittableRandom random) {
        String weekday = day.getDayOfWeek().name().substring(0, 2);
        List<String> rules = List.of(
                "WEEKLY",
                "WEEKLY;BYDAY=" + weekday,
                "WEEKLY;INTERVAL=2",
                "WEEKLY;BYDAY=MO,WE,FR",
                "MONTHLY",
                "MONTHLY;BYDAY=-1" + weekday,
                "MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=1",
                "DAILY");
        String end = random.nextBoolean()
                ? ";COUNT=" + random.nextInt(2, 25)
                : ";UNTIL=" + DATE.format(day.plusDays(random.nextInt(7, 730))) + "T235959Z";
        String time = "T" + random.nextInt(10, 20) + "0000\n";
        return "DTSTART;TZID=Europe/Berlin:" + DATE.format(day) + time + "DURATION:PT45M\nRRULE:FREQ="
                + rules.get(random.nextInt(rules.size())) + (endless ? "" : end)
                + "\nEXDATE;TZID=Europe/Berlin:" + DATE.format(day.plusWeeks(2)) + time;
    }
}
