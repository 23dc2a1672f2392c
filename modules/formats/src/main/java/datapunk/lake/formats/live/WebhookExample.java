package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.model.live.Form;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A message that somebody pastes to explain a webhook: its values, and a guess at what they mean. */
public final class WebhookExample {
    private static final int MOST_FIELDS = 300;
    private static final int LONGEST_POINTER = 180;
    private static final int MOST_COLUMNS = 16;
    private static final Pattern IN_LIST = Pattern.compile("(?s)(.+?)/0/.+");
    private static final Map<String, List<String>> MORE_NAMES = Map.of(
            "battery", List.of("batterylevel", "batterypercent"),
            "temperature", List.of("temp"),
            "heart_rate", List.of("hr", "bpm", "pulse"));

    /** Beside a position these seldom mean what the lake means by them. */
    private static final Set<String> AMBIGUOUS = Set.of("height", "distance", "power");

    private final Map<String, String> fields = new LinkedHashMap<>();

    /** An example in JSON, or a form. Of several messages the first one counts. */
    public WebhookExample(String text) {
        var document = new JsonDocument();
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        JsonTree tree = Form.isForm(bytes)
                ? JsonTree.ofTexts(Form.fields(text))
                : document.read(bytes).tree();
        if (!tree.isPresent()) {
            tree = document.read(text.lines().findFirst().orElse("").getBytes(StandardCharsets.UTF_8))
                    .tree();
        }
        collect("", tree.items().isEmpty() ? tree : tree.items().getFirst());
    }

    private void collect(String pointer, JsonTree tree) {
        if (fields.size() >= MOST_FIELDS || pointer.length() > LONGEST_POINTER) {
            return;
        }
        tree.text().filter(_ -> !pointer.isEmpty()).ifPresent(text -> fields.put(pointer, text));
        tree.names()
                .forEach(name -> collect(pointer + "/" + name.replace("~", "~0").replace("/", "~1"), tree.get(name)));
        List<JsonTree> items = tree.items();
        for (int i = 0; i < Math.min(items.size(), MOST_COLUMNS); i++) {
            if (i == 0 || items.get(i).text().isPresent()) {
                collect(pointer + "/" + i, items.get(i));
            }
        }
    }

    /** Its values as text by their JSON Pointer; empty if it cannot be read. */
    public Map<String, String> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** The mapping that its names suggest. */
    public Map<String, String> suggestion() {
        Map<String, String> mapping = new TreeMap<>();
        List<String> shallowFirst = fields.keySet().stream()
                .sorted(Comparator.comparingInt(pointer -> pointer.split("/", -1).length))
                .toList();
        named(shallowFirst, Name.LAT.all()).ifPresent(pointer -> mapping.put("lat", pointer));
        pair(mapping, "/coordinates/", "lon", "lat");
        List.of("/gps/", "/latlng/", "/latlon/").forEach(name -> pair(mapping, name, "lat", "lon"));
        String anchor = mapping.getOrDefault("lat", "");
        List<String> nearFirst = shallowFirst.stream()
                .sorted(Comparator.comparingInt(pointer -> -sharedSteps(pointer, anchor)))
                .toList();
        List<String> times = nearFirst.stream()
                .filter(pointer ->
                        ParsedTimestamp.parse(fields.getOrDefault(pointer, "")).isPresent())
                .toList();
        named(times, Name.TIME.all())
                .or(() -> times.stream()
                        .filter(pointer -> fields.getOrDefault(pointer, "").contains(":")
                                || lastName(pointer).matches(".*(time|date).*|ts|.*edat"))
                        .findFirst())
                .ifPresent(pointer -> mapping.put("time", pointer));
        named(nearFirst, Name.DEVICE.all()).ifPresent(pointer -> mapping.put("device", pointer));
        List<String> numbers = nearFirst.stream()
                .filter(pointer -> !Double.isNaN(DecimalNumbers.parse(fields.getOrDefault(pointer, ""))))
                .toList();
        BiConsumer<String, List<String>> guess =
                (field, names) -> named(numbers, names).ifPresent(pointer -> mapping.putIfAbsent(field, pointer));
        EnumSet.range(Name.LON, Name.BATTERY).forEach(name -> guess.accept(name.usual(), name.all()));
        PushRecord.MEASURED.keySet().stream()
                .filter(code -> !AMBIGUOUS.contains(code))
                .forEach(code -> guess.accept(code, List.of(code)));
        MORE_NAMES.forEach(guess);
        Matcher listed = IN_LIST.matcher(mapping.getOrDefault("time", anchor));
        if (listed.matches()) {
            mapping.put(Mapping.RECORDS, listed.group(1));
        }
        return mapping;
    }

    private void pair(Map<String, String> mapping, String array, String first, String second) {
        for (String pointer : fields.keySet()) {
            if (pointer.endsWith(array + 1) && !mapping.containsKey("lat")) {
                mapping.put(first, pointer.substring(0, pointer.length() - 1) + 0);
                mapping.put(second, pointer);
            }
        }
    }

    private static int sharedSteps(String one, String other) {
        return Arrays.mismatch(one.split("/", -1), other.split("/", -1));
    }

    private static Optional<String> named(List<String> pointers, List<String> names) {
        List<String> plain = names.stream().map(WebhookExample::lastName).toList();
        return pointers.stream()
                .filter(pointer -> plain.contains(lastName(pointer)))
                .findFirst();
    }

    private static String lastName(String pointer) {
        return pointer.substring(pointer.lastIndexOf('/') + 1)
                .replace("_", "")
                .replace("-", "")
                .toLowerCase(Locale.ROOT);
    }
}
