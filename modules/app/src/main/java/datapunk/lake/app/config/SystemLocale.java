package datapunk.lake.app.config;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Copes with a missing locale, as under cron or in a container, where Java falls back to ASCII. */
public final class SystemLocale {
    private SystemLocale() {}

    /** Prints UTF-8 instead of replacing every non-ASCII character with a question mark. */
    public static void avoidAsciiOutput() {
        if (isAscii("stdout.encoding")) {
            System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8));
            System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
        }
    }

    /** A warning if file names are limited to ASCII, which cannot be changed once Java has started. */
    public static Optional<String> fileNameWarning() {
        return isAscii("sun.jnu.encoding")
                ? Optional.of(
                        "No UTF-8 locale is set, so files with non-ASCII names cannot be opened. Set LANG=C.UTF-8.")
                : Optional.empty();
    }

    private static boolean isAscii(String property) {
        return Charset.forName(System.getProperty(property, "UTF-8"), StandardCharsets.UTF_8)
                .equals(StandardCharsets.US_ASCII);
    }
}
