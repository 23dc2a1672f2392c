package datapunk.lake.formats.json;

import datapunk.lake.formats.Sink;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * One element of an array that was asked for, or one such value that is not an array.
 *
 * @param name name of the array at the top level of the content; empty when the content itself is the array
 * @param position byte offset of the element in the content
 * @param tree the value; {@link JsonTree.AbsentNode#MISSING} for a rejected element
 * @param rejectReason kebab-case code when the element could not be parsed
 * @param rawBeginning first characters of a rejected element
 */
public record JsonElement(
        String name, long position, JsonTree tree, Optional<String> rejectReason, String rawBeginning) {
    /** Most characters of the beginning of an element. */
    public static final int MAX_FRAGMENT = 400;

    /** The beginning of the element as text, at most {@link #MAX_FRAGMENT} characters. */
    public String fragment() {
        return rejectReason.isPresent() ? rawBeginning : JsonTreeWriter.toText(tree, MAX_FRAGMENT);
    }

    /** The value under this name as an element at the same position; this element if it has no such value. */
    public JsonElement within(String wrapper) {
        JsonTree inner = tree.get(wrapper);
        return inner.isPresent() ? new JsonElement(name, position, inner, rejectReason, rawBeginning) : this;
    }

    /** Rejects an element that could not be parsed, or has no valid time in this field. */
    public void rejectTime(Sink sink, String timeField) {
        String reason = tree.get(timeField).isPresent() ? "time-invalid" : "time-missing";
        sink.reject(rejectReason.orElse(reason), rejectReason.isPresent() ? "" : timeField, position, fragment());
    }

    /** The first characters of an element that could not be parsed, up to the first of the dropped names. */
    static String beginning(byte[] bytes, int length, Set<String> dropped) {
        String text =
                JsonTextDecoder.clean(new String(bytes, 0, Math.min(length, 4 * MAX_FRAGMENT), StandardCharsets.UTF_8));
        for (String name : dropped) {
            int from = text.indexOf('"' + name);
            text = from < 0 ? text : text.substring(0, from) + "…";
        }
        return JsonTextDecoder.clean(text.substring(0, Math.min(text.length(), MAX_FRAGMENT)));
    }
}
