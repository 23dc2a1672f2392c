package datapunk.lake.web.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Compresses and decompresses answers, and reads whether a client accepts gzip. */
final class Gzip {
    private static final Pattern ACCEPTS =
            Pattern.compile("(gzip|x-gzip|\\*)(\\s*;\\s*q\\s*=\\s*(1(\\.0*)?|0?\\.0*+[1-9]\\d*+))?");

    private Gzip() {}

    /** Whether an {@code Accept-Encoding} header takes gzip. */
    static boolean accepted(@Nullable String header) {
        if (header == null) {
            return false;
        }
        for (String part : header.toLowerCase(Locale.ROOT).split(",")) {
            String coding = part.strip();
            if (ACCEPTS.matcher(coding).matches()) {
                return true;
            }
        }
        return false;
    }

    static void pack(InputStream plain, OutputStream out) throws IOException {
        try (var gzip = new GZIPOutputStream(out, 8192)) {
            plain.transferTo(gzip);
        }
    }

    static void unpack(InputStream packed, OutputStream out) throws IOException {
        try (var gzip = new GZIPInputStream(packed)) {
            gzip.transferTo(out);
        }
    }
}
