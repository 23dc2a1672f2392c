package datapunk.lake.objects.bucket;

import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.logging.Logger;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/** Uploads one object, in parts if it is large. The server verifies each request against its Content-MD5. */
final class BucketUpload extends OutputStream {
    private static final Logger LOG = Logger.getLogger(BucketUpload.class.getName());
    private static final int PART_BYTES = 8 << 20;
    /** Fewer than the 10,000 that are allowed, because an object may turn out a little larger than announced. */
    private static final int MAX_PARTS = 9_000;

    private static final String TYPE = "application/octet-stream";

    private final BucketClient client;
    private final BucketUrl url;
    private final LongConsumer copied;
    private final int partBytes;
    private final ByteArrayOutputStream buffer;
    private final List<CompletedPart> parts = new ArrayList<>();

    /** The ID of an upload in parts; empty until there is more than one. */
    private String uploadId = "";

    BucketUpload(BucketClient client, BucketUrl url, long bytes, LongConsumer copied) {
        this.client = client;
        this.url = url;
        this.copied = copied;
        this.partBytes = Math.toIntExact(Math.max(PART_BYTES, Math.ceilDiv(bytes, MAX_PARTS)));
        this.buffer = new ByteArrayOutputStream((int) Math.min(bytes, partBytes));
    }

    /** The object appears only if {@code content} ends without a failure. */
    void send(ObjectStore.Content content) throws IOException {
        boolean whole = false;
        try {
            content.write(this);
            if (uploadId.isEmpty()) {
                sendWhole(buffer.toByteArray());
            } else {
                sendBuffer();
                client.call(
                        url,
                        s3 -> s3.completeMultipartUpload(complete -> complete.bucket(url.bucket())
                                .key(url.key())
                                .uploadId(uploadId)
                                .multipartUpload(all -> all.parts(parts))));
            }
            whole = true;
        } finally {
            if (!whole && !uploadId.isEmpty()) {
                abort(uploadId);
            }
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (buffer.size() == partBytes) {
                sendBuffer();
            }
            int count = Math.min(length - done, partBytes - buffer.size());
            buffer.write(bytes, offset + done, count);
            done += count;
        }
    }

    private void sendWhole(byte[] bytes) throws StoreException {
        client.call(
                url,
                s3 -> s3.putObject(
                        put -> put.bucket(url.bucket()).key(url.key()).contentMD5(Md5Utils.md5AsBase64(bytes)),
                        body(bytes)));
        copied.accept(bytes.length);
    }

    private void sendBuffer() throws StoreException {
        if (uploadId.isEmpty()) {
            uploadId = client.call(
                            url,
                            s3 -> s3.createMultipartUpload(create ->
                                    create.bucket(url.bucket()).key(url.key()).contentType(TYPE)))
                    .uploadId();
        }
        byte[] part = buffer.toByteArray();
        buffer.reset();
        parts.add(sendPart(uploadId, parts.size() + 1, part));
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

    private static RequestBody body(byte[] bytes) {
        return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length, TYPE);
    }
}
