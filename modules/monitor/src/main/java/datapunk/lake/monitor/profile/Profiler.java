package datapunk.lake.monitor.profile;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.monitor.DiagnosticsApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;

/** Records one profile at a time. For one event loop. */
public final class Profiler {
    /** These would put settings, other programs' arguments or error messages into a file that people pass on. */
    private static final List<String> PRIVATE_EVENTS = List.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.InitialSecurityProperty",
            "jdk.JVMInformation",
            "jdk.SystemProcess",
            "jdk.ProcessStart",
            "jdk.JavaErrorThrow",
            "jdk.JavaExceptionThrow",
            "jdk.FileRead",
            "jdk.FileWrite",
            "jdk.FileForce",
            "jdk.SocketRead",
            "jdk.SocketWrite");

    private final Vertx vertx;
    private boolean recording;

    /** A profiler of this process. */
    public Profiler(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Records for this long, into a temporary file that only this user can read. */
    public Future<Path> record(int seconds) {
        if (seconds < 1 || seconds > DiagnosticsApi.MAX_PROFILE_SECONDS) {
            String detail = "A profile takes from 1 to " + DiagnosticsApi.MAX_PROFILE_SECONDS + " seconds, not "
                    + seconds + ".";
            return Future.failedFuture(Fault.user("parameter-malformed", detail).exception());
        }
        if (recording) {
            return Future.failedFuture(
                    Fault.user("profile-running", "Another profile is being recorded. Wait for it to end.")
                            .exception());
        }
        recording = true;
        return vertx.executeBlocking(Profiler::start, false)
                .<Recording>map(Objects::requireNonNull)
                .compose(started -> vertx.timer(seconds, TimeUnit.SECONDS)
                        .transform(_ -> vertx.executeBlocking(() -> finish(started), false)))
                .<Path>map(Objects::requireNonNull)
                .recover(error -> Future.failedFuture(error instanceof IOException ? notWritten(error) : error))
                .andThen(_ -> recording = false);
    }

    private static Throwable notWritten(Throwable error) {
        return Fault.outside(
                        "profile-not-written",
                        "Cannot write the profile to the temporary folder: " + error.getMessage())
                .exception();
    }

    private static Recording start() throws IOException, ParseException {
        var recording = new Recording(Configuration.getConfiguration("profile"));
        PRIVATE_EVENTS.forEach(recording::disable);
        recording.start();
        return recording;
    }

    private static Path finish(Recording recording) throws IOException {
        try (recording) {
            recording.stop();
            Path file = Files.createTempFile("lake-profile", ".jfr");
            try {
                recording.dump(file);
                return file;
            } catch (IOException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        }
    }
}
