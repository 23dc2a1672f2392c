package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.NetworkFitter.Example;
import datapunk.lake.sample.people.Person;
import datapunk.lake.timeline.clean.Sampler;
import datapunk.lake.timeline.mode.Network;
import datapunk.lake.timeline.move.ModeModel;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.io.IOException;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Fits the mode model on real labelled traces, on simulated trips and on the synthetic people of the sample. */
final class ModeTrainer {
    private static final int TRIPS = 12_000;
    /** The bench judges other seeds. */
    private static final long PEOPLE_SEED = 1001;

    private static final int[] SAMPLE_YEARS = {2015, 2017, 2021, 2023};
    /** Shares of the training weight. */
    private static final double SIMULATED = 0.65;

    private static final double PEOPLE = 0.1;
    private static final double SAMPLE = 0.05;
    private static final double REAL = 0.2;
    private static final int STEP_UNITS = 24;
    private static final int RIDE_UNITS = 32;
    /** Their mean is steadier than any one of them on rides unlike the training data. */
    private static final int RIDE_NETWORKS = 3;

    private static final int DRAWS = 1_500_000;

    private final List<LabelledRoute> simulated = new ArrayList<>();
    private final List<LabelledRoute> sample = new ArrayList<>();
    private final List<LabelledRoute> people = new ArrayList<>();

    /** Generates the synthetic part of the training data. */
    ModeTrainer() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < TRIPS; i++) {
            KnownLife trip = SimulatedReceiver.trip(random);
            simulated.addAll(LabelledRoute.of(TimelineBench.track(trip), trip.moves()));
        }
        for (Person person : Person.values()) {
            for (String phone : MadeUpLives.PHONES.keySet()) {
                KnownLife life = MadeUpLives.live(person, phone, PEOPLE_SEED);
                people.addAll(LabelledRoute.of(TimelineBench.track(life), life.moves()));
            }
        }
        for (int year : SAMPLE_YEARS) {
            KnownLife life = MadeUpLives.sample(Year.of(year), Year.of(year));
            sample.addAll(LabelledRoute.of(TimelineBench.track(life), life.moves()));
        }
    }

    /** The model for these real lives, each also with fewer points and without detected activities. */
    ModeModel fit(List<KnownLife> lives) {
        List<LabelledRoute> real = new ArrayList<>();
        for (KnownLife life : lives) {
            Track track = TimelineBench.track(life);
            for (Track variant : List.of(
                    track,
                    track,
                    withoutActivities(track),
                    Sampler.thin(track, 60_000),
                    Sampler.thin(track, 150_000))) {
                real.addAll(LabelledRoute.of(variant, life.moves()));
            }
        }
        Network steps = NetworkFitter.fit(examples(real, LabelledRoute::steps), STEP_UNITS, DRAWS, 1);
        List<Example> rides = examples(real, route -> route.rides(steps));
        return new ModeModel(
                steps,
                Network.mean(IntStream.range(0, RIDE_NETWORKS)
                        .mapToObj(seed -> NetworkFitter.fit(rides, RIDE_UNITS, DRAWS, seed))
                        .toList()));
    }

    private static Track withoutActivities(Track track) {
        Track without = new Track(track.size());
        for (int i = 0; i < track.size(); i++) {
            without.add(track, i, Motion.UNKNOWN);
        }
        return without;
    }

    private List<Example> examples(List<LabelledRoute> real, Function<LabelledRoute, List<Example>> source) {
        List<Example> all = new ArrayList<>();
        add(all, simulated, source, SIMULATED);
        add(all, people, source, PEOPLE);
        add(all, sample, source, SAMPLE);
        add(all, real, source, REAL);
        return all;
    }

    private static void add(
            List<Example> all,
            List<LabelledRoute> routes,
            Function<LabelledRoute, List<Example>> source,
            double share) {
        List<Example> examples =
                routes.stream().map(source).flatMap(List::stream).toList();
        double total = examples.stream().mapToDouble(Example::weight).sum();
        examples.forEach(e -> all.add(new Example(e.features(), e.right(), e.weight() * share / total)));
    }
}
