package datapunk.lake.web.api;

import datapunk.lake.bus.store.Ledger;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An archive of Google Takeout, which Google cuts into files with numbered names. Only the names say that they belong
 * together, and nothing says how many there are.
 *
 * @param name what the names of all parts begin with
 * @param created when Google made it
 * @param parts numbers of the parts that imports have brought
 * @param imports these imports
 */
record SplitArchive(String name, Instant created, SortedSet<Integer> parts, SortedSet<UUID> imports) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss", Locale.ROOT);

    /** Such as {@code takeout-20260619T050700Z-3-001 (1).zip}, also as the folder into which it was unpacked. */
    private static final Pattern PART = Pattern.compile(
            "takeout-(\\d{8}T\\d{6})Z(-\\d+)?-(\\d{3,4})(?: ?\\(\\d+\\)| copy| - Copy){0,20}(?:\\.zip|\\.tgz|\\.tar\\.gz|\\.tar)?",
            Pattern.CASE_INSENSITIVE);

    /** One part. @param archive what the names of all parts begin with @param number 1 or more */
    record Part(String archive, Instant created, int number) {}

    /** The part that a file is, or in whose folder it lies. @param path with the names of its folders */
    static Optional<Part> part(String path) {
        int inside = path.indexOf('!');
        return Stream.of((inside < 0 ? path : path.substring(0, inside)).split("[/\\\\]", -1))
                .map(PART::matcher)
                .filter(Matcher::matches)
                .flatMap(found -> part(found).stream())
                .findFirst();
    }

    private static Optional<Part> part(Matcher found) {
        int number = Integer.parseInt(found.group(3));
        String time = found.group(1).toUpperCase(Locale.ROOT);
        String name = "takeout-" + time + "Z" + Objects.requireNonNullElse(found.group(2), "");
        try {
            Instant created = LocalDateTime.parse(time, TIME).toInstant(ZoneOffset.UTC);
            return number == 0 ? Optional.empty() : Optional.of(new Part(name, created, number));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The archives of which these imports have brought parts, newest first. What was taken back does not count. */
    static List<SplitArchive> of(Collection<Ledger> imports) {
        Map<String, SplitArchive> archives = new LinkedHashMap<>();
        for (Ledger ledger : imports) {
            Stream.concat(ledger.files().stream().map(Ledger.FileLine::path), ledger.announced().stream())
                    .flatMap(path -> part(path).stream())
                    .forEach(part -> {
                        SplitArchive archive = archives.computeIfAbsent(
                                part.archive(),
                                name -> new SplitArchive(name, part.created(), new TreeSet<>(), new TreeSet<>()));
                        archive.parts().add(part.number());
                        archive.imports().add(ledger.id());
                    });
        }
        return archives.values().stream()
                .sorted(Comparator.comparing(SplitArchive::created).reversed().thenComparing(SplitArchive::name))
                .toList();
    }

    /** Numbers of the parts that must exist, because a later one does, and that no import has brought. */
    List<Integer> missing() {
        return IntStream.range(1, parts.last())
                .filter(number -> !parts.contains(number))
                .boxed()
                .toList();
    }

    /** As it is in the API. */
    JsonObject json() {
        return new JsonObject()
                .put("name", name)
                .put("created", created.toString())
                .put("parts", new JsonArray(List.copyOf(parts)))
                .put("missing", new JsonArray(missing()))
                .put(
                        "imports",
                        new JsonArray(imports.stream().map(UUID::toString).toList()));
    }
}
