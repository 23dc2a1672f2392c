package datapunk.lake.media;

import datapunk.lake.media.image.Tools;
import datapunk.lake.objects.originals.FileStores;

/**
 * The settings of the media module.
 *
 * @param folderId the ID of this process's data folder
 * @param keepOriginals whether the files that an earlier release has imported by path are copied
 * @param quota the bytes that a member's originals may take; 0 for no limit
 */
public record MediaConfig(
        String databaseUrl, FileStores stores, String folderId, Tools tools, boolean keepOriginals, long quota) {
    /** With the installed tools. */
    public MediaConfig(String databaseUrl, FileStores stores, String folderId, boolean keepOriginals, long quota) {
        this(databaseUrl, stores, folderId, Tools.installed(), keepOriginals, quota);
    }
}
