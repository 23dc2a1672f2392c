package datapunk.lake.formats.booking;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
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
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Unpacks {@code pass.json} and its translations from a pass, or from a bundle of passes. Pictures are never unpacked. */
final class PassArchive {
    private static final int MAX_TEXT_BYTES = 1 << 20;
    private static final int MAX_PASSES = 50;

    /** What the library holds for each entry of a zip's directory. */
    private static final int ENTRY_BYTES = 1024;

    private static final int ENTRY_SIGNATURE = 0x504b0102;

    private static final Pattern STRINGS = Pattern.compile("^(?:.*/)?([^/]+)\\.lproj/pass\\.strings");
    private static final Pattern TRANSLATION = Pattern.compile(
            "(?m)^[ \\t]*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([\\w.-]++))\\s*+=\\s*+\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final List<String> LANGUAGES = List.of("base", "de", "en");

    private final ItemBudget budget;

    private final Runnable damageListener;

    private PassArchive(ItemBudget budget, Runnable damageListener) {
        this.budget = budget;
        this.damageListener = damageListener;
    }

    /** Returns the passes that can be read. The listener is told of each one that is no zip or has no fields. */
    static List<WalletPass> read(byte[] bytes, ItemBudget budget, Runnable damageListener) {
        return new PassArchive(budget, damageListener).unpackIfIntact(() -> bytes, true);
    }

    private List<WalletPass> unpackIfIntact(UnpackGuard.Step<byte[]> bytes, boolean mayBeBundle) {
        List<WalletPass> passes;
        try {
            passes = UnpackGuard.wrapFailures(() -> unpack(bytes.run(), mayBeBundle));
        } catch (IOException _) {
            passes = List.of();
        }
        if (passes.isEmpty()) {
            damageListener.run();
        }
        return passes;
    }

    private List<WalletPass> unpack(byte[] bytes, boolean mayBeBundle) throws IOException {
        List<WalletPass> passes = new ArrayList<>();
        budget.spend(ENTRY_BYTES * countEntries(bytes));
        // Many entries can share one large local header, which would be copied for each.
        try (ZipFile zip = ZipFile.builder()
                .setByteArray(bytes)
                .setIgnoreLocalFileHeader(true)
                .get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries()).stream()
                    .filter(entry -> !entry.getName().startsWith("__MACOSX"))
                    .toList();
            List<ZipArchiveEntry> wanted = entries.stream()
                    .filter(entry -> isDescription(entry)
                            || (mayBeBundle && entry.getName().endsWith(".pkpass")))
                    .toList();
            LimitException.require(wanted.size() <= MAX_PASSES, "50 passes in a bundle");
            Map<String, String> translations =
                    wanted.stream().anyMatch(PassArchive::isDescription) ? readTranslations(zip, entries) : Map.of();
            for (ZipArchiveEntry entry : wanted) {
                if (!isDescription(entry)) {
                    passes.addAll(
                            unpackIfIntact(() -> readEntry(zip, entry, PassReader.MAX_BYTES, PassReader.LIMIT), false));
                    continue;
                }

                Optional<Instant> made = entry.getTime() < 0
                        ? Optional.empty()
                        : Optional.of(entry.getTimeLocal().toInstant(ZoneOffset.UTC));
                LenientJson.parse(readText(zip, entry), budget).stream()
                        .limit(1)
                        .forEach(json -> passes.add(new WalletPass(json, translations, made)));
            }
        }
        return passes;
    }

    /** Returns how many entries a zip has at most, without opening it. */
    private static long countEntries(byte[] zip) {
        var bytes = ByteBuffer.wrap(zip);
        return IntStream.rangeClosed(0, zip.length - Integer.BYTES)
                .filter(at -> bytes.getInt(at) == ENTRY_SIGNATURE)
                .count();
    }

    private static boolean isDescription(ZipArchiveEntry entry) {
        return ("/" + entry.getName()).endsWith("/pass.json");
    }

    /** Reads the English texts, or else the German ones, or else any. */
    private Map<String, String> readTranslations(ZipFile zip, List<ZipArchiveEntry> entries) throws IOException {
        Optional<ZipArchiveEntry> chosen = entries.stream()
                .filter(entry -> STRINGS.matcher(entry.getName()).matches())
                .max(Comparator.comparingInt(entry -> LANGUAGES.indexOf(STRINGS.matcher(entry.getName())
                        .replaceFirst("$1")
                        .replaceFirst("[-_].*", "")
                        .toLowerCase(Locale.ROOT))));
        Map<String, String> translations = new HashMap<>();
        if (chosen.isPresent()) {
            String text = readText(zip, chosen.get()).replaceAll("\";[ \\t]*+(?=\")", "\";\n");
            budget.spend((long) Thing.READING_COST * text.length());
            budget.spendOnParts(text, '=');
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

    private String readText(ZipFile zip, ZipArchiveEntry entry) throws IOException {
        return decode(readEntry(zip, entry, MAX_TEXT_BYTES, "1 MiB for the fields or the translations of a pass"));
    }

    private byte[] readEntry(ZipFile zip, ZipArchiveEntry entry, int max, String limit) throws IOException {
        // Other methods allocate as much memory as the entry asks for, and Wallet does not read them either.
        if (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED) {
            throw new IOException("A part is compressed with an unknown method.");
        }
        budget.spend(Math.clamp(entry.getCompressedSize(), 0, PassReader.MAX_BYTES));
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(max + 1);
            budget.spend(bytes.length);
            LimitException.require(bytes.length <= max, limit);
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
