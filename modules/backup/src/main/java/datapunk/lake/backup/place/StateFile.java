package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Function;

/** A small JSON file in the data folder. It is not in the database, because it is needed when that is lost. */
public record StateFile(Path path) {

    /** What a reader makes of it, if it exists. */
    public <T> Optional<T> read(Function<JsonObject, T> reader) {
        try {
            return Optional.of(reader.apply(new JsonObject(Files.readString(path))));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException
                | DecodeException
                | ClassCastException
                | IllegalArgumentException
                | NullPointerException
                | DateTimeException e) {
            throw new BackupException("Cannot read " + path + ". Check its owner, or delete it if it is damaged.", e);
        }
    }

    public void write(JsonObject json) {
        try {
            DurableFiles.writePrivately(path, json.encodePrettily() + "\n");
        } catch (IOException e) {
            throw new BackupException("Cannot write " + path + ": " + e.getMessage() + ".", e);
        }
    }
}
