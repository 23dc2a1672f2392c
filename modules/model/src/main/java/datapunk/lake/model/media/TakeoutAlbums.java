package datapunk.lake.model.media;

import java.util.regex.Pattern;

/** The folders of a Google Photos export. */
public final class TakeoutAlbums {
    private static final Pattern YEAR = Pattern.compile(
            "(Photos (from|de)|Fotos (von|de|del|fra)|Foto (dal|del|da)|Foto['\u2019_]s uit|Foton fr\u00e5n|Zdj\u0119cia z) \\d{4}");

    private TakeoutAlbums() {}

    /** Whether Google made this folder for the photos of a year, so that it is not an album of the user. */
    public static boolean isYear(String folder) {
        return YEAR.matcher(folder).matches();
    }
}
