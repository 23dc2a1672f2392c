package datapunk.lake.web.export;

import io.vertx.core.json.JsonObject;
import java.util.List;

/** Writes a list as one file: a header, the elements one by one, and a footer. */
interface ExportFormat {
    String mediaType();

    /** Whether it must see all elements before it can write its header. */
    default boolean needsSurvey() {
        return false;
    }

    /** Shows it elements that will be written. */
    default void survey(List<JsonObject> elements) {}

    /** Whether it can write this element. */
    default boolean accepts(JsonObject element) {
        return !Elements.positions(element).isEmpty();
    }

    /** The start of the file of a list with this name. */
    String header(String name);

    String element(JsonObject element);

    String footer();
}
