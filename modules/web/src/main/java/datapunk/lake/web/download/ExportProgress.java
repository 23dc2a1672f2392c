package datapunk.lake.web.download;

import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonObject;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** How far one export has come. Thread-safe. */
final class ExportProgress {
    private final Owner owner;
    private final UUID id;
    private long records;
    private long totalRecords;
    private long files;
    private long totalFiles;
    private long omittedFiles;
    private long bytes;
    private String status = "running";
    private @Nullable String problem;

    ExportProgress(Owner owner, UUID id) {
        this.owner = owner;
        this.id = id;
    }

    Owner owner() {
        return owner;
    }

    UUID id() {
        return id;
    }

    synchronized void expect(long moreRecords, long moreFiles) {
        totalRecords += moreRecords;
        totalFiles += moreFiles;
    }

    synchronized void addRecords(long count) {
        records += count;
    }

    synchronized void addFile(boolean omitted) {
        files++;
        omittedFiles += omitted ? 1 : 0;
    }

    synchronized void addBytes(long count) {
        bytes += count;
    }

    /** Ends it as {@code done}, {@code cancelled} or {@code failed}. */
    synchronized void end(String outcome, @Nullable String why) {
        status = outcome;
        problem = why;
    }

    synchronized boolean isRunning() {
        return status.equals("running");
    }

    synchronized JsonObject json() {
        return new JsonObject()
                .put("id", id.toString())
                .put("status", status)
                .put("records", records)
                .put("totalRecords", isRunning() ? Math.max(records, totalRecords) : records)
                .put("files", files)
                .put("totalFiles", Math.max(files, totalFiles))
                .put("omittedFiles", omittedFiles)
                .put("bytes", bytes)
                .put("problem", problem);
    }
}
