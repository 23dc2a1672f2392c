package datapunk.lake.bench.heavy;

import datapunk.lake.bench.heavy.PageReplay.Opening;
import datapunk.lake.bench.heavy.PageReplay.Response;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Times the opening of every page in lakes that take turns, so that a busy machine slows all of them alike. */
public final class PageTimings {
    private static final int WARM_UP = 5;
    private static final int ROUNDS = 9;

    /** What a lake is there for. */
    public enum Role {
        /** The measured build with the whole life. */
        FULL,
        /** The measured build with the last tenth of the life. */
        TENTH,
        /** Another build with the whole life. */
        BASELINE;

        /** Returns the name of a figure of this lake. */
        public String qualify(String figure) {
            return this == FULL ? figure : name().toLowerCase(Locale.ROOT) + "_" + figure;
        }
    }

    private record Sample(Role role, HeavyPage page, Opening opening) {}

    private final List<HeavyPage> pages;
    private final Consumer<String> out;
    private final Map<Role, PageReplay> replays = new EnumMap<>(Role.class);
    private final List<Sample> samples = new ArrayList<>();
    private final List<Sample> withoutNets = new ArrayList<>();

    /** Selects the pages whose name matches, such as {@code page:#/mail}. Progress and a table go to the consumer. */
    public PageTimings(Pattern only, Consumer<String> out) {
        pages = HeavyPage.listAll().stream()
                .filter(page -> only.matcher("page:" + page.address()).find())
                .toList();
        this.out = out;
    }

    /** Whether any page is selected. */
    public boolean hasPages() {
        return !pages.isEmpty();
    }

    /** Adds a lake, and records the requests of its pages. */
    public void record(Role role, HeavyLake lake, HeavyLife life) throws IOException, InterruptedException {
        out.accept("recording " + pages.size() + " pages of the " + role.name().toLowerCase(Locale.ROOT) + " lake");
        var _ = new CallFixtures(lake, life);
        lake.process().awaitRouteTiles();
        lake.restartWithoutThumbnails();
        replays.put(role, new PageReplay(lake, pages));
    }

    /** Returns the figures over all pages, and those of each under {@code pages}. */
    public JsonObject measure() throws IOException, InterruptedException {
        for (int round = 1; round <= WARM_UP + ROUNDS; round++) {
            out.accept("opening the pages, round " + round + " of " + (WARM_UP + ROUNDS));
            for (HeavyPage page : pages) {
                for (var lake : replays.entrySet()) {
                    if (lake.getValue().hasRequests(page)) {
                        samples.add(
                                new Sample(lake.getKey(), page, lake.getValue().open(page)));
                    }
                }
            }
            if (round == WARM_UP) {
                samples.clear();
            }
        }
        openWithoutNets(Objects.requireNonNull(replays.get(Role.FULL)));
        out.accept("      ms baseline    tenth   CPU ms   growth  no nets  page (* counts for page_growth)");
        List<JsonObject> rows = pages.stream()
                .filter(page -> !select(Role.FULL, page).isEmpty())
                .map(this::describe)
                .toList();
        rows.forEach(this::print);
        return summarise(rows).put("pages", rows);
    }

    private void openWithoutNets(PageReplay replay) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            for (HeavyPage page : pages) {
                if (replay.usesNets(page)) {
                    withoutNets.add(new Sample(Role.FULL, page, replay.openWithoutNets(page)));
                }
            }
        }
    }

    private JsonObject summarise(List<JsonObject> rows) {
        var result = new JsonObject();
        for (Role role : replays.keySet()) {
            List<Opening> all = Stream.concat(samples.stream(), withoutNets.stream())
                    .filter(sample -> sample.role() == role)
                    .map(Sample::opening)
                    .toList();
            if (!all.isEmpty()) {
                result.put(role.qualify("page_p95_ms"), findPercentile(all, Opening::millis, 95))
                        .put(
                                role.qualify("worst_page_ms"),
                                findPercentile(rows, row -> findSlowerMedian(role, row), 100))
                        .put(
                                role.qualify("page_failures"),
                                all.stream()
                                        .flatMap(opening -> opening.responses().stream())
                                        .filter(response -> response.status() >= 500)
                                        .count());
            }
        }
        rows.stream()
                .filter(row -> row.getBoolean("bounded") && row.containsKey("growth"))
                .mapToDouble(row -> row.getDouble("growth"))
                .max()
                .ifPresent(growth -> result.put("page_growth", growth));
        return result;
    }

    /** Returns the median of a page, or that of its first use if that is slower. */
    private static double findSlowerMedian(Role role, JsonObject row) {
        return Math.max(row.getDouble(role.qualify("ms"), 0.0), row.getDouble(role.qualify("without_nets_ms"), 0.0));
    }

    private JsonObject describe(HeavyPage page) {
        var row = JsonObject.of("page", page.address(), "bounded", page.isBounded());
        for (Role role : replays.keySet()) {
            List<Opening> openings = select(role, page);
            if (!openings.isEmpty()) {
                row.put(role.qualify("ms"), findPercentile(openings, Opening::millis, 50))
                        .put(role.qualify("cpu_ms"), findPercentile(openings, Opening::cpuMillis, 50))
                        .put(
                                role.qualify("requests"),
                                IntStream.range(
                                                0,
                                                openings.getFirst().responses().size())
                                        .mapToObj(i -> describeRequest(openings, i))
                                        .toList());
            }
        }
        List<Sample> firstUses = withoutNets.stream()
                .filter(sample -> sample.page().equals(page))
                .toList();
        if (!firstUses.isEmpty()) {
            row.put(
                    "without_nets_ms",
                    findPercentile(firstUses, sample -> sample.opening().millis(), 50));
        }
        if (row.containsKey("tenth_cpu_ms")) {
            row.put("growth", Math.round(100 * row.getDouble("cpu_ms") / row.getDouble("tenth_cpu_ms")) / 100.0);
        }
        return row;
    }

    private static JsonObject describeRequest(List<Opening> openings, int index) {
        Response last = openings.getLast().responses().get(index);
        return new JsonObject()
                .put("request", last.path())
                .put("wave", last.wave())
                .put("status", last.status())
                .put(
                        "ms",
                        findPercentile(
                                openings,
                                opening -> opening.responses().get(index).millis(),
                                50))
                .put("bytes", last.bytes())
                .put("digest", Integer.toHexString(last.digest()));
    }

    private void print(JsonObject row) {
        String figures = Stream.of("ms", "baseline_ms", "tenth_ms", "cpu_ms", "growth", "without_nets_ms")
                .map(name -> "%8s ".formatted(row.getValue(name, "")))
                .collect(Collectors.joining());
        out.accept(figures + " " + row.getString("page") + (row.getBoolean("bounded") ? " *" : ""));
    }

    private List<Opening> select(Role role, HeavyPage page) {
        return samples.stream()
                .filter(sample -> sample.role() == role && sample.page().equals(page))
                .map(Sample::opening)
                .toList();
    }

    private static <T> double findPercentile(List<T> rows, ToDoubleFunction<T> value, int percent) {
        return AnswerTimings.findPercentile(
                rows.stream().map(value::applyAsDouble).toList(), percent);
    }
}
