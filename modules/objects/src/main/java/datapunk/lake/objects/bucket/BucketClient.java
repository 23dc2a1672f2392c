package datapunk.lake.objects.bucket;

import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Requests to one provider. Failures become {@link StoreException}s. */
final class BucketClient {
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final S3Client s3;
    private final BucketErrors errors;

    BucketClient(Provider provider, BucketAccess access) throws StoreException {
        this.s3 = ClientSetup.client(provider, access);
        this.errors = new BucketErrors(provider, access);
    }

    /** Makes a request about an object or a prefix. */
    <T> T call(BucketUrl url, Function<S3Client, T> request) throws StoreException {
        try {
            return request.apply(s3);
        } catch (SdkException | UncheckedIOException e) {
            throw errors.explain(url, e);
        }
    }

    Optional<StoredObject> find(BucketUrl url) throws StoreException {
        return call(url, client -> {
            try {
                var head = client.headObject(get -> get.bucket(url.bucket()).key(url.key()));
                if (head.contentType() != null && head.contentType().endsWith("directory")) {
                    return Optional.empty(); // a folder on a server that has real ones
                }
                return Optional.of(object(url.key(), head.contentLength(), head.lastModified()));
            } catch (S3Exception e) {
                if (e.statusCode() == NOT_FOUND || e.statusCode() == FORBIDDEN || e.statusCode() == BAD_REQUEST) {
                    // The response to HEAD has no body. A listing names a missing bucket, wrong key or wrong region.
                    client.listObjectsV2(
                            list -> list.bucket(url.bucket()).prefix(url.key()).maxKeys(1));
                }
                if (e.statusCode() == NOT_FOUND) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    List<StoredObject> list(BucketUrl prefix) throws StoreException {
        return call(
                prefix,
                client -> client
                        .listObjectsV2Paginator(list -> list.bucket(prefix.bucket())
                                .prefix(prefix.key())
                                .encodingType(EncodingType.URL))
                        .contents()
                        .stream()
                        .map(found -> object(found.key(), found.size(), found.lastModified()))
                        .toList());
    }

    /** HEAD reports whole seconds, and a listing may report more. */
    private static StoredObject object(String key, long bytes, Instant modified) {
        return new StoredObject(key, bytes, modified.getEpochSecond() * 1000);
    }

    /** Google answers 404 for an object that is already gone. */
    void delete(BucketUrl url) throws StoreException {
        try {
            call(
                    url,
                    client ->
                            client.deleteObject(one -> one.bucket(url.bucket()).key(url.key())));
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.MISSING) {
                throw e;
            }
        }
    }
}
