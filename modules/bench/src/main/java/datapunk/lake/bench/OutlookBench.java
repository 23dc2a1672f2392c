package datapunk.lake.bench;

import datapunk.lake.bench.large.OutlookMailbox;
import datapunk.lake.bench.process.LakeProcess;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** A large PST. The baseline is {@code readpst}, which converts it to mbox files on all cores. */
@Command(
        name = "outlook",
        description = "Import a large Outlook mailbox, and compare with a tenth of it and with readpst.",
        mixinStandardHelpOptions = true)
final class OutlookBench extends LargeFileBench {
    @Override
    long write(Path file, long bytes) throws IOException {
        return OutlookMailbox.write(file, bytes);
    }

    @Override
    void runBaseline(Path file, Path folder) throws IOException, InterruptedException {
        // Through env, a missing program is an exit code like any other failure.
        var readpst = new ProcessBuilder("env", "readpst", "-q", "-D", "-o", folder.toString(), file.toString());
        if (readpst.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectErrorStream(true)
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("readpst has failed. Install pst-utils.");
        }
    }

    /** The emails of a PST are converted when they are opened, so nothing is copied. */
    @Override
    void awaitAttachments(LakeProcess lake) throws IOException, InterruptedException {
        String id = lake.json("/api/mail/threads?limit=1", lake.key())
                .getJsonArray("threads")
                .getJsonObject(0)
                .getString("id");
        lake.get("/api/mail/messages/" + id + "/original", lake.key());
    }
}
