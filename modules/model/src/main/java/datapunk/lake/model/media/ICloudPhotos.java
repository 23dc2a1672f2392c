package datapunk.lake.model.media;

import java.util.Set;

/** The names on which the readers of Apple's photo export and the store agree. */
public final class ICloudPhotos {
    /** The source of the rows of its tables, and of its albums. */
    public static final String FEED = "icloud.photos";

    /** The folders in each part that have the pictures. Apple does not translate them. */
    public static final Set<String> FOLDERS = Set.of("Photos", "Recently Deleted");

    /** The list of the favourites, which is not an album. */
    public static final String FAVOURITES = "favourites";

    /** The list of the hidden photos, which is not an album. */
    public static final String HIDDEN = "hidden";

    /** The ID of an album is this and its title. The slash keeps it apart from the albums that are folders. */
    public static final String ALBUM_PREFIX = "iCloud/";

    private ICloudPhotos() {}
}
