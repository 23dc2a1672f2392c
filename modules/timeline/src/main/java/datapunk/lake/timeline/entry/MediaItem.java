package datapunk.lake.timeline.entry;

import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A photo or video file, or a sidecar that describes one.
 *
 * @param id equal for files with the same content, and for sidecars with the same web address
 * @param time as stored, milliseconds; a camera's time may be wall-clock time
 * @param title the name that the photo had when it was uploaded
 * @param locations everywhere it was found, such as in a year and in an album; for a sidecar, where its photo is
 * @param companions names of the files that were next to a sidecar and belong to it
 */
public record MediaItem(
        UUID id,
        boolean isSidecar,
        OptionalLong time,
        String title,
        List<Location> locations,
        List<String> companions) {

    /** A file name, and the name of the folder around it, or an empty one. */
    public record Location(String folder, String name) {}
}
