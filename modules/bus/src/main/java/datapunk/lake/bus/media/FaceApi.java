package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.Owner;
import datapunk.lake.model.media.Face;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The calls of {@code media} for the faces that other programs have marked and named. The lake recognises none. */
public final class FaceApi {
    /** Returns who is in a photo, and where; fault {@code photo-unknown}. */
    public static final Call<MediaApi.Item, PhotoFaces> LIST = new Call<>("media.faces.list", Duration.ofSeconds(60));

    /** Returns a square JPEG of the largest face with one of some names. */
    public static final Call<ReadPortrait, Portrait> PORTRAIT =
            new Call<>("media.portrait.read", Duration.ofMinutes(5));

    private FaceApi() {}

    /** All names of a photo, and the rectangles in its upright picture that some of them have. They are incomplete if Immich has failed. */
    public record PhotoFaces(
            List<String> people,
            List<Face> faces,
            @JsonField(omitEmpty = true) boolean incomplete) implements BusMessage {}

    /** Requests the portrait of the person whose tags in photos have these names. */
    public record ReadPortrait(Owner owner, List<String> names, BooleanSupplier abandoned) implements BusMessage {}

    /** Empty if no photo that can be shown marks the person's face. */
    public record Portrait(Optional<MediaApi.Thumbnail> picture) implements BusMessage {}
}
