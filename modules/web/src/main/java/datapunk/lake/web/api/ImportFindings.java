package datapunk.lake.web.api;

import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.model.ElementNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What only all files of an import together show: archives that were not understood, and records that are missing. */
final class ImportFindings {
    private static final Set<String> ARCHIVES = Set.of("zip", "tgz", "tar", "gzip");
    private static final Set<String> UNSTRUCTURED = Set.of("document", "photo", "video", "sound", "unknown");
    private static final Pattern TAKEOUT_PART = Pattern.compile("(?i)(?<=takeout-\\d{8}T\\d{6}Z)-.*");
    /** Less than this is not worth a warning if it is also less than 1% of the archive, like a stray file among photos. */
    private static final long NOTABLE_BYTES = 1_000_000;

    private ImportFindings() {}

    /** Adds the findings to the report of an import, if there are any. */
    static void addTo(JsonObject report, List<FileLine> files) {
        List<JsonObject> unrecognised = files.stream()
                .filter(file -> !ARCHIVES.contains(file.format()))
                .collect(Collectors.groupingBy(ImportFindings::nameArchive, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .flatMap(archive -> findUnrecognised(archive.getKey(), archive.getValue()).stream())
                .toList();
        if (!unrecognised.isEmpty()) {
            report.put("unrecognised", new JsonArray(unrecognised));
        }
        JsonArray statements = StatementJson.listProposals(files);
        if (!statements.isEmpty()) {
            report.put("possibleStatements", statements);
        }
        JsonArray declared = compareCounts(files);
        if (!declared.isEmpty()) {
            report.put("declared", declared);
        }
    }
    /** The outermost archive around a file, or else its top folder. The parts of a Takeout are one archive. */
    private static String nameArchive(FileLine file) {
        String path = file.path();
        int end = path.contains("!/") ? path.indexOf("!/") : path.indexOf('/');
        return end < 0 ? "" : TAKEOUT_PART.matcher(path.substring(0, end)).replaceFirst("");
    }

    private static Optional<JsonObject> findUnrecognised(String archive, List<FileLine> files) {
        Map<String, Long> elements = new HashMap<>();
        long understood = 0;
        long all = 0;
        for (FileLine file : files) {
            if (file.elements().containsKey(ElementNames.UNRECOGNISED_BYTES)) {
                file.elements().forEach((name, count) -> elements.merge(name, count, Long::sum));
            }
            understood += UNSTRUCTURED.contains(file.format()) ? 0 : Math.max(0, file.bytes());
            all += file.bytes();
        }
        long bytes = elements.getOrDefault(ElementNames.UNRECOGNISED_BYTES, 0L);
        if (bytes <= understood || bytes < Math.min(NOTABLE_BYTES, all / 100)) {
            return Optional.empty();
        }
        List<JsonObject> largest = ElementNames.sortUnrecognisedFiles(elements).stream()
                .limit(ElementNames.MAX_UNRECOGNISED_FILES)
                .map(name -> JsonObject.of(
                        "path", name.substring(ElementNames.UNRECOGNISED_FILE.length()), "bytes", elements.get(name)))
                .toList();
        return Optional.of(JsonObject.of(
                "archive",
                archive,
                "bytes",
                bytes,
                "structuredBytes",
                bytes + understood,
                "largest",
                new JsonArray(largest)));
    }

    private static JsonArray compareCounts(List<FileLine> files) {
        Map<String, Map<String, Long>> byFormat = new TreeMap<>();
        for (FileLine file : files) {
            Map<String, Long> sums = byFormat.computeIfAbsent(file.format(), _ -> new TreeMap<>());
            file.elements().forEach((name, count) -> sums.merge(name, count, Long::sum));
        }
        var counts = new JsonArray();
        byFormat.forEach((format, sums) -> sums.forEach((name, count) -> {
            if (name.startsWith(ElementNames.DECLARED)) {
                String element = name.substring(ElementNames.DECLARED.length());
                counts.add(JsonObject.of(
                        "format",
                        format,
                        "element",
                        element,
                        "declared",
                        count,
                        "found",
                        sums.getOrDefault(element, 0L)));
            }
        }));
        return counts;
    }
}
