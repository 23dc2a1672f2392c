package datapunk.lake.objects.bucket;

import datapunk.lake.objects.StoreException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.logging.Logger;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/** Uploads one file, in parts if it is large. The server verifies each request against its Content-MD5. */
final class BucketUpload {
    private static final Logger LOG = Logger.getLogger(BucketUpload.class.getName());
    private static final int PART_BYTES = 8 << 20;
    private static final int MAX_PARTS = 10_000;
    private static final String TYPE = "application/octet-stream";

    private final BucketClient client;
    private final BucketUrl url;
    private final LongConsumer copied;

    BucketUpload(BucketClient client, BucketUrl url, LongConsumer copied) {
        this.client = client;
        this.url = url;
        this.copied = copied;
    }

    void send(Path file) throws IOException {
        long size = Files.size(file);
        try (InputStream in = Files.newInputStream(file)) {
            if (size > PART_BYTES) {
                sendParts(in, size);
                return;
            }
            byte[] bytes = read(in, size);
            client.call(
                    url,
                    s3 -> s3.putObject(
                            put -> put.bucket(url.bucket()).key(url.key()).contentMD5(Md5Utils.md5AsBase64(bytes)),
                            body(bytes)));
            copied.accept(size);
        }
    }

    private void sendParts(InputStream in, long size) throws IOException {
        String id = client.call(
                        url,
                        s3 -> s3.createMultipartUpload(create ->
                                create.bucket(url.bucket()).key(url.key()).contentType(TYPE)))
                .uploadId();
        boolean whole = false;
        try {
            long partBytes = Math.max(PART_BYTES, Math.ceilDiv(size, MAX_PARTS));
            List<CompletedPart> parts = new ArrayList<>();
            for (long sent = 0; sent < size; sent += partBytes) {
                parts.add(sendPart(id, parts.size() + 1, read(in, Math.min(partBytes, size - sent))));
            }
            client.call(
                    url,
                    s3 -> s3.completeMultipartUpload(complete -> complete.bucket(url.bucket())
                            .key(url.key())
                            .uploadId(id)
                            .multipartUpload(all -> all.parts(parts))));
            whole = true;
        } finally {
            if (!whole) {
                abort(id);
            }
        }
    }

    private CompletedPart sendPart(String id, int number, byte[] bytes) throws StoreException {
        var response = client.call(
                url,
                s3 -> s3.uploadPart(
                        part -> part.bucket(url.bucket())
                                .key(url.key())
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(Md5Utils.md5AsBase64(bytes)),
                        body(bytes)));
        copied.accept(bytes.length);
        return CompletedPart.builder().partNumber(number).eTag(response.eTag()).build();
    }

    private void abort(String id) {
        boolean interrupted = Thread.interrupted();
        try {
            client.call(
                    url,
                    s3 -> s3.abortMultipartUpload(
                            abort -> abort.bucket(url.bucket()).key(url.key()).uploadId(id)));
        } catch (StoreException e) {
            LOG.warning(() -> "event=upload-not-aborted detail=\"" + e.getMessage() + "\"");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static byte[] read(InputStream in, long count) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(count)];
        if (in.readNBytes(bytes, 0, bytes.length) < count) {
            throw new EOFException("the file became shorter while it was uploaded");
        }
        return bytes;
    }

    private static RequestBody body(byte[] bytes) {
        return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length, TYPE);
    }
}
