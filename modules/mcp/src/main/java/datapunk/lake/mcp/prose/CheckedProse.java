package datapunk.lake.mcp.prose;

import datapunk.lake.model.text.WordPattern;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A model's text as the user sees it: without its reasoning, links and invisible characters, and divided into parts.
 *
 * <p>The text is divided at links, what remains at citations, then at dates and then at numbers. For example, if a tool
 * has returned r3 and 2 nights, "2 nights for 300 euros [r3]" becomes "2 nights for ", the marked "300", " euros " and
 * the citation "[1]".
 */
public final class CheckedProse {
    /** The word with which a model says that the data has no answer. */
    public static final String NO_ANSWER = "NO_ANSWER";

    /** The most characters that are shown. */
    public static final int MAX_LENGTH = 4_000;

    /** Some chat templates open the tag themselves, so that only its end is in the text. */
    private static final Pattern REASONING = Pattern.compile("(?s)^.*</think>|<think>.*");

    private static final Pattern DECLINING = Pattern.compile("NO\\\\?_ANSWER[:.]?");

    /** Control and format characters, except the line break and the joiners that scripts and emoji need. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}&&[^\\n\\u200c\\u200d]]");

    /** A link could carry the user's data to a stranger. A name such as booking.com has no path, and stays. */
    private static final Pattern LINK = WordPattern.compile(
            "(?i)(?:(?<![a-z])(?:[a-z]{2,20}:)?//|\\bwww\\.|\\b(?:mailto|data|javascript|https?):"
                    + "|(?<![\\w.-])[\\w.-]{1,250}\\.[a-z]{2,20}(?::\\d+)?[/?](?=\\w))[^\\s<>\"]*[^\\s<>\"'.,;:!?)\\]]");

    private static final Pattern CITATIONS = WordPattern.compile(
            "[\\[【]\\s?[rR]?\\d{1,4}(?:[,;]\\s?[rR]?\\d{1,4}){0,50}\\s?[]】]|\\(r\\d{1,4}(?:[,;]\\s?r\\d{1,4}){0,50}\\)|\\br\\d{1,4}\\b");
    private static final Pattern REFERENCE = Pattern.compile("[rR]?\\d+");

    /** The number of an item in a list claims nothing. */
    private static final Pattern LIST_NUMBER = Pattern.compile("(?m)^ *\\d\\d?[.)] (?=\\D)");

    private final ReturnedFacts facts;
    private final Function<String, Optional<Source>> findSource;
    private final List<JsonObject> parts = new ArrayList<>();
    private final List<Source> cited = new ArrayList<>();
    private final boolean isDeclined;
    private final boolean isCutOff;

    /**
     * Checks a text.
     *
     * @param findSource returns what a reference such as {@code r3} stands for, if a tool has returned it
     */
    public CheckedProse(String raw, ReturnedFacts facts, Function<String, Optional<Source>> findSource) {
        this.facts = facts;
        this.findSource = findSource;
        String visible = INVISIBLE
                .matcher(REASONING.matcher(raw).replaceAll("").replace('\t', ' '))
                .replaceAll("");
        Matcher declining = DECLINING.matcher(visible.replace("**", ""));
        isDeclined = declining.find();
        String text = declining.replaceAll("").strip();
        isCutOff = text.codePointCount(0, text.length()) > MAX_LENGTH;
        String shown = isCutOff ? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) : text;
        divide(shown, LINK, _ -> addMarked("[link removed]", "link"), this::addWithCitations);
    }

    /** Whether the model says that the data has no answer. */
    public boolean isDeclined() {
        return isDeclined;
    }

    /** Whether the text was longer than {@link #MAX_LENGTH}. */
    public boolean isCutOff() {
        return isCutOff;
    }

    /** Returns the parts; see {@code AskPart} in the API reference. */
    public JsonArray listParts() {
        return new JsonArray(List.copyOf(parts));
    }

    /** Returns the texts of all parts. */
    public String joinParts() {
        return parts.stream().map(part -> part.getString("text")).collect(Collectors.joining());
    }

    /** Returns what is cited; see {@code AskSource} in the API reference. */
    public JsonArray listSources() {
        var sources = new JsonArray();
        for (Source source : cited) {
            JsonObject json = JsonObject.of("number", sources.size() + 1, "type", source.type(), "id", source.id())
                    .put("kind", source.kind())
                    .put("date", source.date());
            json.getMap().values().removeIf(""::equals);
            sources.add(json.put("title", source.title()));
        }
        return sources;
    }

    private static void divide(String text, Pattern pattern, Consumer<String> onMatch, Consumer<String> onRest) {
        int position = 0;
        for (MatchResult match : pattern.matcher(text).results().toList()) {
            onRest.accept(text.substring(position, match.start()));
            onMatch.accept(match.group());
            position = match.end();
        }
        onRest.accept(text.substring(position));
    }

    private void addWithCitations(String text) {
        divide(text, CITATIONS, list -> divide(list, REFERENCE, this::addCitation, _ -> {}), this::addWithDates);
    }

    private void addCitation(String reference) {
        Optional<Source> source = findSource.apply(reference.replace('R', 'r'));
        if (source.isEmpty()) {
            addMarked("[?]", "citation");
            return;
        }
        if (!cited.contains(source.get())) {
            cited.add(source.get());
        }
        int number = cited.indexOf(source.get()) + 1;
        parts.add(JsonObject.of("text", "[" + number + "]", "source", number));
    }

    private void addWithDates(String text) {
        int position = 0;
        for (DateMention mention : DateMention.findAll(text)) {
            addWithNumbers(text.substring(position, mention.start()));
            addClaim(text.substring(mention.start(), mention.end()), facts.hasDate(mention), "date");
            position = mention.end();
        }
        addWithNumbers(text.substring(position));
    }

    private void addWithNumbers(String text) {
        boolean startsLine =
                parts.isEmpty() || parts.getLast().getString("text").endsWith("\n");
        int position = 0;
        for (MatchResult item : LIST_NUMBER.matcher(text).results().toList()) {
            if (item.start() > 0 || startsLine) {
                addNumbers(text.substring(position, item.start()));
                addPlain(item.group());
                position = item.end();
            }
        }
        addNumbers(text.substring(position));
    }

    private void addNumbers(String text) {
        divide(
                text,
                ReturnedFacts.NUMBER,
                number -> addClaim(number, facts.hasNumber(number), "number"),
                this::addPlain);
    }

    private void addClaim(String text, boolean isReturned, String mark) {
        if (isReturned) {
            addPlain(text);
        } else {
            addMarked(text, mark);
        }
    }

    private void addMarked(String text, String mark) {
        parts.add(JsonObject.of("text", text, "mark", mark));
    }

    private void addPlain(String text) {
        if (!parts.isEmpty() && parts.getLast().size() == 1) {
            parts.getLast().put("text", parts.getLast().getString("text") + text);
        } else if (!text.isEmpty()) {
            parts.add(JsonObject.of("text", text));
        }
    }
}
