package datapunk.lake.model.media;

import datapunk.lake.model.ObservationKind;
import java.util.regex.Pattern;

/** The folders of a Google Photos export. */
public final class TakeoutAlbums {
    /** The source of its photos and albums. */
    public static final String FEED = "google.photos";

    /** The name under which a reader must count albums, so that the store can tell them from other memories. */
    public static final String ELEMENT = "albums";

    private static final Pattern YEAR = Pattern.compile(
            "(Photos (from|de)|Fotos (von|de|del|fra)|Foto (dal|del|da)|Foto['\u2019_]s uit|Foton fr\u00e5n|Zdj\u0119cia z) \\d{4}");

    private TakeoutAlbums() {}

    /** Whether records of this kind and source are albums. Trips and the memories of a timeline have the same kind. */
    public static boolean isAlbum(ObservationKind kind, String feed) {
        return kind == ObservationKind.MEMORY && (feed.equals(FEED) || feed.equals(ICloudPhotos.FEED));
    }

    /** Whether Google made this folder for the photos of a year, so that it is not an album of the user. */
    public static boolean isYear(String folder) {
        return YEAR.matcher(folder).matches();
    }
}
