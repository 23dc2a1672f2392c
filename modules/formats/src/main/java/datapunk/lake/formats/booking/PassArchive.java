package datapunk.lake.formats.booking;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Unpacks {@code pass.json} and its translations from a pass, or from a bundle of passes. Pictures are never unpacked. */
final class PassArchive {
    private static final int MAX_TEXT_BYTES = 1 << 20;
    private static final int MAX_PASSES = 50;
    private static final Pattern STRINGS = Pattern.compile("(?:.*/)?([^/]+)\\.lproj/pass\\.strings");
    private static final Pattern TRANSLATION = Pattern.compile(
            "(?m)^\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([\\w.-]++))\\s*+=\\s*+\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final List<String> LANGUAGES = List.of("base", "de", "en");

    private PassArchive() {}

    /** @throws IOException if the bytes are no zip, or have no pass */
    static List<WalletPass> read(byte[] bytes) throws IOException {
        List<WalletPass> passes = UnpackGuard.wrapFailures(() -> unpack(bytes, true));
        if (passes.isEmpty()) {
            throw new IOException("There is no pass.json.");
        }
        return passes;
    }

    private static List<WalletPass> unpack(byte[] bytes, boolean mayBeBundle) throws IOException {
        List<WalletPass> passes = new ArrayList<>();
        try (ZipFile zip = ZipFile.builder().setByteArray(bytes).get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries()).stream()
                    .filter(entry -> !entry.getName().startsWith("__MACOSX"))
                    .toList();
            List<ZipArchiveEntry> wanted = entries.stream()
                    .filter(entry -> isDescription(entry)
                            || (mayBeBundle && entry.getName().endsWith(".pkpass")))
                    .toList();
            if (wanted.size() > MAX_PASSES) {
                throw new IOException("There are too many passes.");
            }
            for (ZipArchiveEntry entry : wanted) {
                if (!isDescription(entry)) {
                    passes.addAll(unpack(readEntry(zip, entry, PassReader.MAX_BYTES), false));
                    continue;
                }
                Map<String, String> translations = readTranslations(zip, entries);
                Optional<Instant> made = entry.getTime() < 0
                        ? Optional.empty()
                        : Optional.of(entry.getTimeLocal().toInstant(ZoneOffset.UTC));
                LenientJson.parse(decode(readEntry(zip, entry, MAX_TEXT_BYTES))).stream()
                        .limit(1)
                        .forEach(json -> passes.add(new WalletPass(json, translations, made)));
            }
        }
        return passes;
    }

    private static boolean isDescription(ZipArchiveEntry entry) {
        return ("/" + entry.getName()).endsWith("/pass.json");
    }

    /** Reads the English texts, or else the German ones, or else any. */
    private static Map<String, String> readTranslations(ZipFile zip, List<ZipArchiveEntry> entries) throws IOException {
        Optional<ZipArchiveEntry> chosen = entries.stream()
                .filter(entry -> STRINGS.matcher(entry.getName()).matches())
                .max(Comparator.comparingInt(entry -> LANGUAGES.indexOf(STRINGS.matcher(entry.getName())
                        .replaceFirst("$1")
                        .replaceFirst("[-_].*", "")
                        .toLowerCase(Locale.ROOT))));
        Map<String, String> translations = new HashMap<>();
        if (chosen.isPresent()) {
            String text = decode(readEntry(zip, chosen.get(), MAX_TEXT_BYTES)).replaceAll("\";[ \\t]*+(?=\")", "\";\n");
            TRANSLATION
                    .matcher(text)
                    .results()
                    .forEach(line -> translations.put(
                            unescape(line.group(1) == null ? line.group(2) : line.group(1)), unescape(line.group(3))));
        }
        return translations;
    }

    private static String unescape(String text) {
        return text.replaceAll("\\\\[nrt]", " ").replaceAll("\\\\([\"'\\\\])", "$1");
    }

    private static byte[] readEntry(ZipFile zip, ZipArchiveEntry entry, int max) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(max + 1);
            if (bytes.length > max) {
                throw new IOException("A part is too large.");
            }
            return bytes;
        }
    }

    /** Apple's tools write UTF-16, not always with a byte order mark. */
    private static String decode(byte[] bytes) {
        boolean isLittleEndian = bytes.length > 1 && (bytes[0] == (byte) 0xff || bytes[1] == 0);
        boolean isBigEndian = bytes.length > 1 && (bytes[0] == (byte) 0xfe || bytes[0] == 0);
        String text = isLittleEndian || isBigEndian
                ? new String(bytes, isLittleEndian ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE)
                : new TextDecoder(ReadOptions.NONE, new SilentSink()).decode(bytes, "");
        return text.replace("\uFEFF", "");
    }
}
