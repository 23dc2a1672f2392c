package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupBucket;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.objects.bucket.BucketAccess;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** A bucket that was chosen on the page, with credentials of its own. */
public record ChosenBucket(BucketUrl url, BucketAccess access) {

    /**
     * Reads what the user has entered.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static ChosenBucket parse(BackupApi.Bucket typed) {
        return new ChosenBucket(
                BucketUrl.parse(typed.url().strip()).trimmed(),
                new BucketAccess(
                        filled(typed.endpoint()).map(text -> BucketAccess.parseEndpoint("endpoint", text)),
                        filled(typed.region()).map(text -> BucketAccess.parseRegion("region", text)),
                        new BucketAccess.Keys(
                                BucketAccess.parseKey(
                                        "The access key", typed.accessKey().strip()),
                                BucketAccess.parseKey(
                                        "The secret key", typed.secretKey().strip()),
                                Optional.empty()),
                        Optional.empty(),
                        false));
    }

    private static Optional<String> filled(Optional<String> field) {
        return field.map(String::strip).filter(text -> !text.isEmpty());
    }

    static ChosenBucket of(JsonObject json) {
        return parse(new BackupApi.Bucket(
                json.getString("url"),
                json.getString("accessKey"),
                json.getString("secretKey"),
                Optional.ofNullable(json.getString("endpoint")),
                Optional.ofNullable(json.getString("region"))));
    }

    JsonObject json() {
        return new JsonObject()
                .put("url", url.toString())
                .put("accessKey", access.keys().access())
                .put("secretKey", access.keys().secret())
                .put("endpoint", access.endpoint().map(URI::toString).orElse(null))
                .put("region", access.region().orElse(null));
    }

    /** Opens URLs with its credentials. */
    Buckets buckets() {
        return new Buckets(Map.of(url.provider(), access), Map.of());
    }

    /** Its backups. */
    public BackupBucket target() {
        return new BackupBucket(buckets().open(url));
    }
}
