package datapunk.lake.backup.log;

import datapunk.lake.backup.key.Protection;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.store.restore.RemovalLog;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * One file with a lake's {@link RemovalLog}: a header and the entries, as lines of JSON. Its compression reveals damage.
 *
 * @param lake see {@link RemovalLog#findLakeName}
 */
public record LogCopy(ObjectStore store, Protection protection, String lake) {
    private static final int FORMAT = 1;

    /** The first line. */
    record Header(String stamp, Instant written) {}

    /** The copy in a data folder. */
    public static LogCopy in(Path data, String lake) {
        return new LogCopy(new FolderStore(data), Protection.NONE, lake);
    }

    /** Brings the copy in a data folder up to date, and returns it unless the lake has no account yet. */
    public static Optional<LogCopy> save(Connection connection, Path data) throws IOException, SQLException {
        connection.rollback();
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        var log = new RemovalLog(connection);
        Optional<LogCopy> copy = log.findLakeName().map(lake -> in(data, lake));
        String stamp = log.readStamp();
        if (copy.isPresent() && !copy.get().hasStamp(stamp)) {
            try (Scratch scratch = createScratch(data)) {
                Path file = scratch.path().resolve("log");
                write(log, stamp, file);
                copy.get().store().move(file, copy.get().key(), _ -> {});
            }
        }
        connection.rollback();
        return copy;
    }

    private static Scratch createScratch(Path data) throws IOException {
        return Scratch.create(data.resolve("tmp"), 0, "the removal log");
    }

    private static void write(RemovalLog log, String stamp, Path file) throws IOException, SQLException {
        var out = new PrintWriter(
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8));
        try (out) {
            out.println(JsonObject.of(
                            "format",
                            FORMAT,
                            "stamp",
                            stamp,
                            "written",
                            Instant.now().toString())
                    .encode());
            log.forEachEntry(out::println);
        }
        if (out.checkError()) {
            throw new IOException("Cannot write " + file);
        }
    }

    /** Replaces the copy in another place with the one in the data folder. */
    public void copyTo(ObjectStore place, Protection protectionThere, Path data) throws IOException {
        try (Scratch scratch = createScratch(data);
                InputStream in = store.open(key())) {
            String keyThere = new LogCopy(place, protectionThere, lake).key();
            place.write(keyThere, in.available(), scratch.path().resolve("log"), stored -> {
                try (OutputStream out = protectionThere.wrap(stored)) {
                    in.transferTo(out);
                }
            });
        }
    }

    private String key() {
        return protection.name("removals-" + lake + ".jsonl.gz");
    }

    String location() {
        return store.location() + "/" + key();
    }

    boolean exists() throws IOException {
        return store.find(key()).isPresent();
    }

    boolean hasStamp(String stamp) {
        try (BufferedReader lines = open()) {
            return readHeader(lines).stamp().equals(stamp);
        } catch (IOException _) {
            return false;
        }
    }

    /** Merges it into a database. After a failure, the caller must roll back. */
    Header mergeInto(RemovalLog log, boolean repeatsDeletions) throws IOException, SQLException {
        try (BufferedReader lines = open()) {
            Header header = readHeader(lines);
            log.merge(lines.lines().iterator(), repeatsDeletions);
            return header;
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    private BufferedReader open() throws IOException {
        InputStream plain = protection.open(store.open(key()));
        try {
            return new BufferedReader(new InputStreamReader(new GZIPInputStream(plain), StandardCharsets.UTF_8));
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private static Header readHeader(BufferedReader lines) throws IOException {
        try {
            var json = new JsonObject(String.valueOf(lines.readLine()));
            if (json.getInteger("format", 0) != FORMAT) {
                throw new IOException("Unknown format");
            }
            return new Header(json.getString("stamp", ""), Instant.parse(json.getString("written", "")));
        } catch (DecodeException | ClassCastException | DateTimeException e) {
            throw new IOException(e);
        }
    }
}
