package datapunk.lake.model.media;

/**
 * The lens and settings that a photo was taken with. What is unknown is empty or 0.
 *
 * @param seconds the exposure time
 * @param focalLength millimetres
 */
public record Exposure(String lens, double seconds, double aperture, double iso, double focalLength) {
    /** Nothing is known. */
    public static final Exposure UNKNOWN = new Exposure("", 0, 0, 0, 0);
}
