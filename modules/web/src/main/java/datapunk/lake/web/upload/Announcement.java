package datapunk.lake.web.upload;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What is known of an upload before its bytes arrive.
 *
 * @param name file name as the person knows it
 * @param bytes size of the whole file
 * @param hash its SHA-256, once all bytes have arrived
 */
record Announcement(String name, long bytes, Optional<String> hash) {

    static Announcement read(byte[] json) {
        var read = new JsonObject(Buffer.buffer(json));
        return new Announcement(
                read.getString("name", ""), read.getLong("bytes", 0L), Optional.ofNullable(read.getString("sha256")));
    }

    byte[] json() {
        return new JsonObject()
                .put("name", name)
                .put("bytes", bytes)
                .put("sha256", hash.orElse(null))
                .toBuffer()
                .getBytes();
    }

    Announcement withHash(String known) {
        return new Announcement(name, bytes, Optional.of(known));
    }
}
