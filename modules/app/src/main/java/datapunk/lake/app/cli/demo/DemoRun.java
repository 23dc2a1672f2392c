package datapunk.lake.app.cli.demo;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.Installation;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.model.program.CommandName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs a demo in a new folder until Ctrl-C, and then removes it. It first removes what a killed run has left. */
public final class DemoRun {
    private final DemoRegistry registry;
    private final Terminal out;
    private final CompletableFuture<Boolean> removed = new CompletableFuture<>();
    private boolean isStopping;

    /** The processes of a demo. */
    public interface Demo {
        /** Starts them in this folder, and runs until the thread is interrupted. */
        void run(Path folder) throws IOException, InterruptedException;

        /** Stops those that use this folder, whichever run has started them. */
        void stop(Path folder) throws IOException, InterruptedException;
    }

    /** A run that is registered here. */
    public DemoRun(DemoRegistry registry, Terminal out) {
        this.registry = registry;
        this.out = out;
    }

    /** The command that starts this program again, in a small JVM. */
    public static List<String> buildLakeCommand() {
        return List.of(
                Installation.current().java().toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "-Dlake.command=" + CommandName.typed(),
                "-cp",
                Installation.current()
                        .standaloneJar()
                        .map(jar -> jar.toAbsolutePath().toString())
                        .orElse(System.getProperty("java.class.path")),
                "datapunk.lake.app.Main");
    }

    /**
     * Runs the demo.
     *
     * @param statusCommand suggested if the demo is running already
     */
    public void run(Demo demo, String statusCommand) throws IOException, InterruptedException {
        Thread worker = Thread.currentThread();
        try (var _ = registry.lock()
                        .orElseThrow(() ->
                                new CommandException("The demo is running already. Show it with: " + statusCommand));
                var _ = new ShutdownHook(() -> interrupt(worker))) {
            try {
                remove(demo);
                Path folder = Files.createTempDirectory(Path.of("/tmp"), "lake-" + registry.command() + "-");
                registry.register(folder);
                demo.run(folder);
            } catch (IOException | InterruptedException | CommandException | LakeClientException e) {
                if (beginStopping()) { // After Ctrl-C, the interrupt is the cause.
                    throw e;
                }
            } finally {
                beginStopping();
                Thread.interrupted();
                remove(demo);
                out.say("Stopped the demo and deleted its data.");
            }
        } finally {
            removed.complete(true);
        }
    }

    /** Returns whether this is the first call. */
    private synchronized boolean beginStopping() {
        boolean isFirst = !isStopping;
        isStopping = true;
        return isFirst;
    }

    /** Does not interrupt the removal, and keeps the JVM alive until that has ended. */
    private void interrupt(Thread worker) {
        synchronized (this) {
            if (beginStopping()) {
                worker.interrupt();
            }
        }
        removed.join();
    }

    private void remove(Demo demo) throws IOException, InterruptedException {
        Optional<Path> folder = registry.registered();
        if (folder.isPresent()) {
            demo.stop(folder.get());
            DurableFiles.delete(folder.get());
        }
        registry.clear();
    }
}
