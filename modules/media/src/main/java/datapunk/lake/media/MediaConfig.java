package datapunk.lake.media;

import datapunk.lake.media.image.Tools;
import datapunk.lake.media.work.Copies;
import datapunk.lake.objects.originals.FileStores;

/**
 * The settings of the media module.
 *
 * @param folderId the ID of this process's data folder
 * @param confirmAbove copies of more bytes than this wait for the user's confirmation
 */
public record MediaConfig(String databaseUrl, FileStores stores, String folderId, Tools tools, long confirmAbove) {
    /** With the installed tools and the usual limit. */
    public MediaConfig(String databaseUrl, FileStores stores, String folderId) {
        this(databaseUrl, stores, folderId, Tools.installed(), Copies.CONFIRM_ABOVE);
    }
}
