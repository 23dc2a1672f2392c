package datapunk.lake.objects.bucket;

import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads one object. After a broken connection, it requests the rest of the same version. */
final class BucketDownload extends InputStream {
    /** Connections in a row that may break without delivering a byte. */
    private static final int MAX_STALLS = 3;

    private final BucketClient client;
    private final BucketUrl url;
    private final long size;
    private final String version;
    private ResponseInputStream<GetObjectResponse> body;
    private long position;

    BucketDownload(BucketClient client, BucketUrl url, long start) throws StoreException {
        this.client = client;
        this.url = url;
        this.position = start;
        String range = start == 0 ? null : "bytes=" + start + "-";
        this.body = client.call(
                url,
                s3 -> s3.getObject(
                        get -> get.bucket(url.bucket()).key(url.key()).range(range)));
        if (start > 0 && !String.valueOf(body.response().contentRange()).startsWith("bytes " + start + "-")) {
            body.abort();
            throw new StoreException(Kind.REFUSED, "The server cannot send a part of " + url + ".");
        }
        if (body.response().contentLength() == null) {
            body.abort();
            throw new StoreException(
                    Kind.REFUSED,
                    "The server sends " + url + " without its size, so the download cannot be verified. Store the"
                            + " object without Content-Encoding, or import it from a file.");
        }
        this.size = start + body.response().contentLength();
        this.version = body.response().eTag();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        for (int stalls = 0; position < size; stalls++) {
            int count = readOrEnd(buffer, offset, (int) Math.min(length, size - position));
            if (count > 0) {
                position += count;
                return count;
            }
            if (stalls == MAX_STALLS) {
                throw broken(Kind.UNAVAILABLE, "Check the network, then try again.");
            }
            resume();
        }
        return -1;
    }

    private int readOrEnd(byte[] buffer, int offset, int length) {
        try {
            return body.read(buffer, offset, length);
        } catch (IOException | SdkException e) {
            return -1;
        }
    }

    private void resume() throws StoreException {
        body.abort();
        body = client.call(
                url,
                s3 -> s3.getObject(get ->
                        get.bucket(url.bucket()).key(url.key()).ifMatch(version).range("bytes=" + position + "-")));
        String range = String.valueOf(body.response().contentRange());
        if (version == null
                || !version.equals(body.response().eTag())
                || !range.equals("bytes " + position + "-" + (size - 1) + "/" + size)) {
            throw broken(Kind.REFUSED, "The object has changed, or the server cannot resume. Try again.");
        }
    }

    private StoreException broken(Kind kind, String advice) {
        return new StoreException(
                kind, "The download of " + url + " stopped after " + position + " of " + size + " bytes. " + advice);
    }

    @Override
    public void close() throws IOException {
        if (position < size) {
            body.abort();
        } else {
            body.close();
        }
    }
}
