package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.bench.timeline.KnownLife.KnownStay;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.move.ModeModel;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Fits the travel mode model, and validates it on routes and phones that were held out of its training. */
@Command(
        name = "modes",
        description = "Train the travel mode model, or validate it on held-out routes and phones.",
        mixinStandardHelpOptions = true)
public final class ModesBench implements Callable<Integer> {
    @Option(
            names = "--lives",
            required = true,
            paramLabel = "FOLDER",
            description = "Real labelled traces: Records.json and truth.json, in one folder per phone.")
    private @Nullable Path folder;

    @Option(names = "--write", paramLabel = "FOLDER", description = "Train on all traces and write the weights here.")
    private @Nullable Path target;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Override
    public Integer call() throws Exception {
        List<KnownLife> lives;
        try (Stream<KnownLife> all = LivesFolder.lives(Objects.requireNonNull(folder))) {
            lives = all.toList();
        }
        ModeTrainer trainer = new ModeTrainer();
        JsonObject result = new JsonObject();
        if (target == null) {
            result.put("unseen_routes", validate(trainer, lives, ModesBench::route))
                    .put(
                            "unseen_phones",
                            validate(trainer, lives, (life, _) -> life.name().replaceFirst("-\\d+$", "")));
        } else {
            ModeModel model = trainer.fit(lives);
            Files.createDirectories(target);
            Files.writeString(target.resolve("steps.txt"), model.steps().text());
            Files.writeString(target.resolve("rides.txt"), model.rides().text());
            result.put("written", target.toString());
        }
        System.err.println(result.encodePrettily());
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    /** Names the route of a move by the labelled stay nearest in time, to a tenth of a degree. */
    private static String route(KnownLife life, KnownMove move) {
        return life.stays().stream()
                .min(Comparator.comparingLong(
                        (KnownStay s) -> Math.max(s.start() - move.end(), move.start() - s.end())))
                .map(stay -> Math.round(stay.lat() * 10) + "," + Math.round(stay.lon() * 10))
                .orElse(life.name());
    }

    /**
     * Judges each group of moves with a model fitted without it.
     *
     * @return the share of time with the right mode
     */
    private static double validate(
            ModeTrainer trainer, List<KnownLife> lives, BiFunction<KnownLife, KnownMove, String> group) {
        List<String> groups = lives.stream()
                .flatMap(life -> life.moves().stream().map(move -> group.apply(life, move)))
                .distinct()
                .toList();
        Coverage total = new Coverage();
        for (String heldOut : groups) {
            ModeModel model = trainer.fit(lives.stream()
                    .map(life -> life.only(move -> !group.apply(life, move).equals(heldOut)))
                    .toList());
            for (KnownLife life : lives) {
                total.add(
                        life.only(move -> group.apply(life, move).equals(heldOut)),
                        TimelineBench.workOut(life, Gazetteer.load(), model));
            }
        }
        System.err.println("Held out in turn: " + groups);
        total.print(System.err);
        return Math.round(1000 * total.modeAccuracy()) / 1000.0;
    }
}
