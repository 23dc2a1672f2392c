package datapunk.lake.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.clean.Cleaner;
import datapunk.lake.timeline.move.CorrectedRoute;
import datapunk.lake.timeline.move.ModeModel;
import datapunk.lake.timeline.move.MoveFinder;
import datapunk.lake.timeline.move.Preferences;
import datapunk.lake.timeline.move.UsualModes;
import datapunk.lake.timeline.move.UsualModesLearner;
import datapunk.lake.timeline.stay.Places;
import datapunk.lake.timeline.stay.PlacesLearner;
import datapunk.lake.timeline.track.Track;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What all days of a person tell about each of them: the places they go to, and how they mostly move.
 *
 * @param routes the rides whose mode they corrected
 * @param model tells modes apart for everybody
 */
public record Habits(Places places, UsualModes modes, List<CorrectedRoute> routes, ModeModel model) {
    /** The first bytes of this format. The first format began with a count. */
    private static final int FORMAT = -2;

    /** Learns the habits of a person who has corrected nothing. */
    public static Habits learn(Iterable<Track> tracks, Gazetteer gazetteer) {
        return learn(tracks, List.of(), gazetteer);
    }

    /** Learns the habits of a person from all their tracks, which are read twice. */
    public static Habits learn(Iterable<Track> tracks, List<Correction> corrections, Gazetteer gazetteer) {
        return learn(tracks, corrections, gazetteer, ModeModel.bundled());
    }

    /** The same with another model than the bundled one. */
    public static Habits learn(
            Iterable<Track> tracks, List<Correction> corrections, Gazetteer gazetteer, ModeModel model) {
        PlacesLearner places = new PlacesLearner();
        for (Track raw : tracks) {
            places.addStops(Cleaner.clean(raw, corrections).track());
        }
        UsualModesLearner modes = new UsualModesLearner(corrections);
        Preferences neutral = Preferences.of(model, UsualModes.UNKNOWN, List.of(), corrections);
        for (Track raw : tracks) {
            Track track = Cleaner.clean(raw, corrections).track();
            modes.add(new MoveFinder(raw, track, gazetteer, neutral), places.addVisits(track));
        }
        return new Habits(places.learned(), modes.learned(), modes.routes(), model);
    }

    /** These habits for a track that may lead to new places, without the points that corrections exclude. */
    public Habits with(Track track, List<Correction> corrections) {
        return new Habits(places.with(Cleaner.clean(track, corrections).track()), modes, routes, model);
    }

    /** The habits as bytes, for {@link #ofBytes}. */
    public byte[] bytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeInt(FORMAT);
            places.write(out);
            modes.write(out);
            out.writeInt(routes.size());
            for (CorrectedRoute route : routes) {
                route.write(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Whether {@link #ofBytes} can read these bytes. If not, an older version wrote them: learn the habits again. */
    public static boolean isReadable(byte[] bytes) {
        return bytes.length >= Integer.BYTES && ByteBuffer.wrap(bytes).getInt() == FORMAT;
    }

    /** The habits that {@link #bytes} gave. */
    public static Habits ofBytes(byte[] bytes) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            in.skipNBytes(Integer.BYTES);
            Places places = Places.read(in);
            UsualModes modes = UsualModes.read(in);
            List<CorrectedRoute> routes = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                routes.add(CorrectedRoute.read(in));
            }
            return new Habits(places, modes, routes, ModeModel.bundled());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
