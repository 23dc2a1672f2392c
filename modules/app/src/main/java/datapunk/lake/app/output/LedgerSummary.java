package datapunk.lake.app.output;

import datapunk.lake.bus.store.StoreWriteApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The summary of an import: what arrived, what went wrong, and each note of the readers once. */
public final class LedgerSummary {
    private static final int NAMES = 3;
    /** Readers join their notes with spaces. Advice such as "Use --zone", or a limit, belongs to the sentence before it. */
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-Z])(?!Use |The limit is )");

    private final JsonObject ledger;
    private final List<JsonObject> files;
    private final int width;
    private final int limit;
    private final List<String> lines = new ArrayList<>();

    private LedgerSummary(JsonObject ledger, int width, int limit) {
        this.ledger = ledger;
        this.files = listObjects(ledger, "files");
        this.width = width;
        this.limit = limit;
    }

    /**
     * Formats a ledger of the API.
     *
     * @param limit the number of different problems, and of notes, beyond which the rest is only counted
     */
    public static List<String> format(JsonObject ledger, int width, int limit) {
        var summary = new LedgerSummary(ledger, width, limit);
        summary.addArrivals();
        summary.lines.addAll(FindingLines.format(ledger, width));
        summary.addProblems();
        summary.addRejects();
        summary.addSkipped();
        summary.addNotes();
        InputLines.describe(ledger).forEach(summary::add);
        summary.addStatus();
        return summary.lines;
    }

    private String describeArrivals() {
        String found = CountsText.describe(ledger.getJsonObject("counts"));
        boolean isInLake = Set.of("done", "failed", "cancelled").contains(ledger.getString("status"));
        if (found.isEmpty()) {
            return isInLake ? "Nothing was imported." : "Read no records.";
        }
        if (!isInLake || !ledger.containsKey("gained")) {
            return "Read " + found + ".";
        }
        String gained = CountsText.describe(ledger.getJsonObject("gained").getJsonObject("counts"));
        long duplicates = ledger.getLong("duplicate", 0L);
        if (!gained.isEmpty()) {
            return "Imported " + gained + "."
                    + (duplicates > 0
                            ? " The lake already had " + TextFormat.number(duplicates, "record") + " of these files."
                            : "");
        }
        if (ledger.getLong("stored", 0L) > 0) { // A newer export can add one photo and hide another.
            return "Updated the lake from " + found + ". No page has more items than before.";
        }
        if (files.stream()
                .flatMap(file -> listObjects(file, "rejects").stream())
                .anyMatch(reject -> reject.getString("reason").equals("deleted-by-you"))) {
            return "Nothing new was imported. Read " + found + ", including what you have deleted.";
        }
        return "Nothing new was imported. "
                + (ledger.getLong("superseded", 0L) == 0
                        ? "The lake already had " + found + "."
                        : "Read " + found + ", with other details of what the lake already had.");
    }

    private void addArrivals() {
        String sentence = describeArrivals();
        // A number stays on the line of its noun.
        TextFormat.wrap(sentence.replaceAll("(?<=\\d) ", "_"), "", width)
                .forEach(line -> lines.add(line.replace('_', ' ')));
    }

    private void addProblems() {
        List<JsonObject> bad = files.stream().filter(LedgerSummary::hasProblem).toList();
        Map<String, List<JsonObject>> byText = new LinkedHashMap<>();
        for (JsonObject file : bad) {
            if (!repeatsInnerProblem(file, bad)) {
                String outcome = isFailed(file) ? "Could not read %s. " : "Could read only part of %s. ";
                byText.computeIfAbsent(outcome + readMessage(file).replace("%", "%%"), _ -> new ArrayList<>())
                        .add(file);
            }
        }
        addLimited(
                byText.entrySet().stream()
                        .map(same -> same.getKey().formatted(nameFiles(same.getValue())))
                        .toList(),
                "more problem");
        String message = readMessage(ledger);
        if (!message.isEmpty()
                && files.stream().noneMatch(file -> !isSkipped(file) && message.equals(readMessage(file)))) {
            add(message);
        }
    }

    /** An archive reports the first problem of its files, which may have a line of their own. */
    private static boolean repeatsInnerProblem(JsonObject archive, List<JsonObject> bad) {
        String prefix = archive.getString("path") + "!/";
        String message = readMessage(archive);
        return message.startsWith(prefix)
                && bad.stream()
                        .anyMatch(file -> file.getString("path").startsWith(prefix)
                                && message.endsWith(": " + readMessage(file)));
    }

    private void addRejects() {
        Map<String, Long> counts = new LinkedHashMap<>();
        Map<String, List<JsonObject>> sources = new LinkedHashMap<>();
        for (JsonObject file : files) {
            for (JsonObject reject : listObjects(file, "rejects")) {
                counts.merge(reject.getString("reason"), reject.getLong("count", 0L), Long::sum);
                sources.computeIfAbsent(reject.getString("reason"), _ -> new ArrayList<>())
                        .add(file);
            }
        }
        sources.forEach((reason, in) -> {
            String records = TextFormat.number(counts.getOrDefault(reason, 0L), "record");
            add(
                    reason.equals(StoreWriteApi.LEFT_OUT)
                            ? "Left out " + records + " in " + nameFiles(in) + ", as you asked."
                            : "Rejected " + records + " (" + reason + ") in " + nameFiles(in) + ".");
        });
        List<JsonObject> masked =
                files.stream().filter(file -> countMasked(file) > 0).toList();
        if (!masked.isEmpty()) {
            add("Masked "
                    + TextFormat.number(
                            masked.stream()
                                    .mapToLong(LedgerSummary::countMasked)
                                    .sum(),
                            "secret") + " in " + nameFiles(masked) + ".");
        }
    }

    private void addSkipped() {
        List<JsonObject> skipped =
                files.stream().filter(LedgerSummary::isSkipped).toList();
        if (!skipped.isEmpty()) {
            add("Skipped " + nameFiles(skipped) + " (unsupported format).");
        }
    }

    /** Sentences that are about the same files stay together. */
    private void addNotes() {
        Map<String, Set<Integer>> bySentence = new LinkedHashMap<>();
        for (int i = 0; i < files.size(); i++) {
            JsonObject file = files.get(i);
            if (!hasProblem(file) && !isSkipped(file) && !readMessage(file).isEmpty()) {
                for (String sentence : SENTENCE_END.split(readMessage(file), -1)) {
                    bySentence
                            .computeIfAbsent(sentence, _ -> new LinkedHashSet<>())
                            .add(i);
                }
            }
        }
        Map<Set<Integer>, String> notes = new LinkedHashMap<>();
        bySentence.forEach((sentence, about) -> notes.merge(about, sentence, (before, next) -> before + " " + next));
        addLimited(
                notes.entrySet().stream()
                        .map(note -> "Note on "
                                + nameFiles(
                                        note.getKey().stream().map(files::get).toList()) + ": " + note.getValue())
                        .toList(),
                "more note");
    }

    private void addStatus() {
        String seconds = ledger.getValue("seconds") instanceof Number n && ledger.getString("finished") != null
                ? " in " + TextFormat.seconds(n.doubleValue())
                : "";
        lines.add("Import " + ledger.getString("id") + ": " + ledger.getString("status") + seconds
                + (Boolean.TRUE.equals(ledger.getBoolean("sample")) ? " (sample)" : ""));
    }

    private void addLimited(List<String> texts, String noun) {
        texts.stream().limit(limit).forEach(this::add);
        if (texts.size() > limit) {
            add("The full report has " + TextFormat.number(texts.size() - limit, noun) + ".");
        }
    }

    private void add(String text) {
        List<String> wrapped = TextFormat.wrap(TextFormat.printable(text.strip()), "    ", width);
        lines.add(wrapped.getFirst().substring(2));
        lines.addAll(wrapped.subList(1, wrapped.size()));
    }

    private static String nameFiles(List<JsonObject> files) {
        return files.stream().limit(NAMES).map(LedgerSummary::nameFile).collect(Collectors.joining(", "))
                + (files.size() > NAMES ? " and " + TextFormat.number(files.size() - NAMES, "more file") : "");
    }

    /** Some entries stand for many files of a folder or an archive, such as {@code DCIM/* (photo)}. */
    private static String nameFile(JsonObject file) {
        String name = LedgerTable.name(file.getString("path", ""));
        int slash = name.indexOf('/');
        String noun = "photo".equals(file.getString("format")) ? "the photos in " : "the files in ";
        return slash < 0 ? name : noun + name.substring(0, slash).replaceFirst("!$", "");
    }

    /** Whether no reader knows the format of a file within a folder or an archive. */
    static boolean isSkipped(JsonObject file) {
        return !isFailed(file) && file.getString("format", "").equals("unknown");
    }

    private static boolean hasProblem(JsonObject file) {
        return isFailed(file) || file.getBoolean("partial", false);
    }

    private static boolean isFailed(JsonObject file) {
        return "failed".equals(file.getString("status"));
    }

    private static long countMasked(JsonObject file) {
        return file.getValue("masked") instanceof Number n ? n.longValue() : 0;
    }

    private static String readMessage(JsonObject json) {
        return json.getValue("message") instanceof String message ? message : "";
    }

    private static List<JsonObject> listObjects(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
