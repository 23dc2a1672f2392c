package datapunk.lake.bench.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The available traces. {@code loop} is generated. The others are read from the jar of Caffeine's simulator, if it is
 * there; they belong to their authors and are not kept in this repository.
 */
final class AvailableTraces {
    private static final String FOLDER = "com/github/benmanes/caffeine/cache/simulator/parser/";

    private static final List<JarTrace> IN_JAR = List.of(
            lirs("multi1"),
            lirs("multi3"),
            lirs("gli"),
            lirs("sprite"),
            lirs("2_pools"),
            new JarTrace("web12", TraceFormat.CACHE2K, "cache2k/web12.trace.xz"),
            new JarTrace("orm-busy", TraceFormat.CACHE2K, "cache2k/orm-busy.trace.xz"),
            new JarTrace("w106", TraceFormat.CLOUD_PHYSICS, "cloud_physics/w106.trace.xz"),
            new JarTrace("scarab-recs", TraceFormat.SCARAB, "scarab/scarab-recs.trace.xz"));

    private final Optional<Path> jar;

    private record JarTrace(String name, TraceFormat format, String path) {}

    AvailableTraces(Optional<Path> jar) {
        this.jar = jar;
    }

    private static JarTrace lirs(String name) {
        return new JarTrace(name, TraceFormat.LIRS, "lirs/" + name + ".trace.gz");
    }

    /** The trace of this name, if it is available. @throws IOException if the jar cannot be read or lacks it */
    Optional<KeyTrace> find(String name) throws IOException {
        if (name.equals("loop")) {
            return Optional.of(KeyTrace.loop());
        }
        for (JarTrace trace : IN_JAR) {
            if (trace.name.equals(name) && jar.isPresent()) {
                return Optional.of(read(trace, jar.get()));
            }
        }
        return Optional.empty();
    }

    private static KeyTrace read(JarTrace trace, Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(FOLDER + trace.path);
            if (entry == null) {
                throw new IOException(jar + " does not contain " + trace.path + "; use Caffeine's simulator jar");
            }
            return KeyTrace.of(trace.format.read(zip.getInputStream(entry)));
        }
    }
}
