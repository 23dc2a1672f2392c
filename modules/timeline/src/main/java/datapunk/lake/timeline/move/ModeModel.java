package datapunk.lake.timeline.move;

import datapunk.lake.timeline.mode.Network;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The fitted part of mode detection. {@code ./lake bench modes} writes the bundled one.
 *
 * @param steps rates each step for {@link #STEP_CLASSES}
 * @param rides rates each whole ride for {@link #RIDE_CLASSES}
 */
public record ModeModel(Network steps, Network rides) {
    /** What a step can be; {@code CAR} stands for any motor vehicle. */
    public static final List<TravelMode> STEP_CLASSES =
            List.of(TravelMode.WALK, TravelMode.RUN, TravelMode.CYCLE, TravelMode.CAR);

    /** What a ride can be. */
    public static final List<TravelMode> RIDE_CLASSES = List.of(
            TravelMode.WALK, TravelMode.RUN, TravelMode.CYCLE, TravelMode.CAR, TravelMode.BUS, TravelMode.TRAIN);

    private static final class Bundled {
        static final ModeModel MODEL = new ModeModel(read("steps.txt"), read("rides.txt"));

        private Bundled() {}

        private static Network read(String name) {
            try (InputStream in = Objects.requireNonNull(ModeModel.class.getResourceAsStream(name), name)) {
                return Network.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The model in the jar. */
    public static ModeModel bundled() {
        return Bundled.MODEL;
    }
}
