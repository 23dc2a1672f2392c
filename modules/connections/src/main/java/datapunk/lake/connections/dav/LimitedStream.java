package datapunk.lake.connections.dav;

import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.io.input.ProxyInputStream;

/** Fails once it has read too many bytes. */
final class LimitedStream extends ProxyInputStream {
    private final int megabytes;
    private long count;

    LimitedStream(InputStream in, int megabytes) {
        super(in);
        this.megabytes = megabytes;
    }

    void restartCount() {
        count = 0;
    }

    @Override
    protected void afterRead(int bytes) throws IOException {
        count += Math.max(0, bytes);
        if (count > megabytes * 1_000_000L) {
            throw new BadResponseException("The response is larger than " + megabytes + " MB.");
        }
    }
}
