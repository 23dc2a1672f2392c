import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Runs javac several times in one JVM, so that Error Prone is loaded and optimised only once. */
@SuppressWarnings("DefaultPackage") // It is run as a source file.
final class RunJavac {
    private RunJavac() {}

    /** Compiles with each argument file {@code NAME}, and writes the compiler's output to {@code NAME.log}. */
    public static void main(String[] argumentFiles) throws IOException {
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        boolean failed = false;
        for (String file : argumentFiles) {
            try (var log = new PrintWriter(Files.newBufferedWriter(Path.of(file + ".log")))) {
                failed |= javac.run(log, log, "@" + file) != 0;
            }
        }
        System.exit(failed ? 1 : 0);
    }
}
