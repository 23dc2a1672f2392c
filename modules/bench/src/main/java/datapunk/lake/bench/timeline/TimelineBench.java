package datapunk.lake.bench.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.people.Person;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.move.ModeModel;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.track.DeviceDay;
import datapunk.lake.timeline.track.PersonalDevice;
import datapunk.lake.timeline.track.Track;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Year;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Works out stays and moves of lives that are known exactly, and says how much of them is right. */
@Command(
        name = "timeline",
        description = "Measure the accuracy of derived stays and moves against ground truth.",
        mixinStandardHelpOptions = true)
public final class TimelineBench implements Callable<Integer> {
    @Option(
            names = "--lives",
            paramLabel = "FOLDER",
            description = "Evaluate the histories in this folder: Records.json and truth.json, in one folder per"
                    + " person.")
    private @Nullable Path lives;

    @Option(names = "--sample", description = "Evaluate the eleven years of sample data.")
    private boolean sample;

    @Option(
            names = "--seeds",
            split = ",",
            defaultValue = "1,2",
            description = "Seeds of the synthetic histories (${DEFAULT-VALUE}).")
    private List<Long> seeds = List.of();

    @Option(names = "--people", split = ",", description = "Kinds of people (default: all): ${COMPLETION-CANDIDATES}")
    private Set<Person> people = EnumSet.allOf(Person.class);

    @Option(names = "--phones", split = ",", defaultValue = "dense,usual,sparse,poor", description = "${DEFAULT-VALUE}")
    private List<String> phones = List.of();

    @Option(names = "--misses", description = "List every missed or spurious stay.")
    private boolean misses;

    @Option(names = "--confusion", description = "Show the confusion matrix of travel modes.")
    private boolean confusion;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Override
    public Integer call() throws Exception {
        Gazetteer gazetteer = Gazetteer.load();
        Judge judge = new Judge(gazetteer);
        List<Score> scores = new ArrayList<>();
        Coverage total = new Coverage();
        long[] cost = new long[2];
        try (Stream<KnownLife> all = all()) {
            all.forEach(life -> {
                long begin = System.nanoTime();
                Timeline found = workOut(life, gazetteer);
                cost[0] += System.nanoTime() - begin;
                cost[1] +=
                        life.devices().values().stream().mapToInt(Track::size).sum();
                if (misses) {
                    Misses.print(life, found, System.err);
                }
                if (confusion) {
                    total.add(life, found);
                }
                scores.add(judge.score(life, found));
                say(scores.getLast());
            });
        }
        if (confusion) {
            total.print(System.err);
        }
        JsonObject result = summary(scores).put("fixes_per_s", Math.round(cost[1] / (cost[0] / 1e9)));
        System.err.println(result.encodePrettily());
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    static Timeline workOut(KnownLife life, Gazetteer gazetteer) {
        return workOut(life, gazetteer, ModeModel.bundled());
    }

    static Timeline workOut(KnownLife life, Gazetteer gazetteer, ModeModel model) {
        Track track = track(life);
        Habits habits = Habits.learn(List.of(track), List.of(), gazetteer, model);
        return Timeline.of(track, Statements.NONE, List.of(), habits, gazetteer);
    }

    /** The points of the device that the person carried. */
    static Track track(KnownLife life) {
        List<DeviceDay> days = new ArrayList<>();
        life.devices().forEach((device, track) -> days.addAll(DeviceDay.of(device, track)));
        return PersonalDevice.choose(days).track(life.devices());
    }

    private Stream<KnownLife> all() throws IOException {
        if (lives != null) {
            return LivesFolder.lives(lives);
        }
        if (sample) {
            return Stream.of(MadeUpLives.sample(Year.of(LifeGenerator.FIRST_YEAR), Year.of(LifeGenerator.LAST_YEAR)));
        }
        return people.stream()
                .flatMap(person -> phones.stream()
                        .flatMap(phone -> seeds.stream().map(seed -> MadeUpLives.live(person, phone, seed))));
    }

    private static void say(Score s) {
        System.err.printf(
                Locale.ROOT,
                "%-28s stays %.3f  boundary %4.0f s  modes %.3f  distance %.3f  countries wrong %d "
                        + " uncovered %.3f  as stays %.3f%n",
                s.life(),
                s.stays(),
                s.boundary(),
                s.modes(),
                s.distance(),
                s.countries(),
                s.coverage().untoldShare(),
                s.coverage().stayShare());
    }

    private static JsonObject summary(List<Score> scores) {
        return new JsonObject()
                .put("lives", scores.size())
                .put("stay_f1", mean(scores, Score::stays))
                .put(
                        "stay_f1_worst",
                        rounded(scores.stream().mapToDouble(Score::stays).min().orElse(0)))
                .put("boundary_median_s", mean(scores, Score::boundary))
                .put("mode_accuracy", mean(scores, Score::modes))
                .put("distance_error", mean(scores, Score::distance))
                .put(
                        "countries_wrong",
                        scores.stream().mapToInt(Score::countries).sum())
                .put("stays_found", mean(scores, Score::staysFound))
                .put("mode_accuracy_recorded", mean(scores, s -> s.coverage().modeAccuracy()))
                .put("untold_share", mean(scores, s -> s.coverage().untoldShare()))
                .put("travel_as_stay_share", mean(scores, s -> s.coverage().stayShare()))
                .put(
                        "invented_flights",
                        scores.stream()
                                .mapToInt(s -> s.coverage().inventedFlights())
                                .sum())
                .put(
                        "moves_through_gaps",
                        scores.stream()
                                .mapToInt(s -> s.coverage().movesThroughGaps())
                                .sum());
    }

    private static double mean(List<Score> scores, ToDoubleFunction<Score> value) {
        return rounded(scores.stream()
                .mapToDouble(value)
                .filter(Double::isFinite)
                .average()
                .orElse(0));
    }

    private static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
