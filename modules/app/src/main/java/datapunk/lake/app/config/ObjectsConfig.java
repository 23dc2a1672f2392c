package datapunk.lake.app.config;

import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings for object storage. Reading them contacts nothing.
 *
 * @param originals where all hosts keep uploaded files; empty for the data folder
 * @param backups the bucket of automatic backups; empty for a folder
 */
public record ObjectsConfig(Buckets buckets, Optional<ObjectStore> originals, Optional<BucketUrl> backups) {
    /** Everything is in the data folder. */
    public static final ObjectsConfig LOCAL = new ObjectsConfig(Buckets.NONE, Optional.empty(), Optional.empty());

    static ObjectsConfig of(Settings s, Path data) {
        Buckets buckets = BucketSettings.of(s, data);
        return new ObjectsConfig(
                buckets,
                url(s, Setting.ORIGINALS_URL, buckets)
                        .map(buckets::open)
                        .or(() -> s.text(Setting.ORIGINALS_URL).map(text -> folder(s, text, data))),
                url(s, Setting.BACKUP_FOLDER, buckets));
    }

    private static Optional<BucketUrl> url(Settings s, Setting setting, Buckets buckets) {
        try {
            Optional<BucketUrl> url = s.text(setting).filter(BucketUrl::isUrl).map(BucketUrl::parse);
            url.map(BucketUrl::provider)
                    .filter(provider -> !buckets.access().containsKey(provider))
                    .ifPresent(provider -> {
                        throw new IllegalArgumentException(buckets.problem(provider));
                    });
            return url;
        } catch (IllegalArgumentException e) {
            throw new ConfigException("Cannot use " + setting.key() + ". " + e.getMessage());
        }
    }

    private static ObjectStore folder(Settings s, String text, Path data) {
        if (!text.startsWith("/") && !text.startsWith("~/")) {
            throw new ConfigException("Invalid lake.originals.url \"" + text
                    + "\". Use s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or the absolute path of a shared folder.");
        }
        return new FolderStore(s.path(Setting.ORIGINALS_URL.key(), text, data));
    }
}
