package datapunk.lake.search.answer;

import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The questions that are suggested for the demo's sample. Each shows another ability: spending on a trip, a comparison, a
 * quoted passage, a kind of place, a booking and a relation between two records. None refers to today, so their answers
 * stay right however long ago the sample was made.
 */
final class SampleQuestions {
    /** The kinds of data that a caller needs for them. */
    static final List<KindGroup> KINDS =
            List.of(KindGroup.PLACES, KindGroup.MONEY, KindGroup.BOOKINGS, KindGroup.DOCUMENTS, KindGroup.PHOTOS);

    private static final List<String> ENGLISH = List.of(
            "What did my last trip to Portugal cost?",
            "Did I go to the cinema or the gym more often in 2025?",
            "How long does the warranty of the washing machine last?",
            "Which restaurants did I visit in Lisbon?",
            "What did the hotel in Porto cost in 2025?",
            "How many photos did I take on my last trip to Switzerland?");

    private static final List<String> GERMAN = List.of(
            "Was hat meine letzte Reise nach Portugal gekostet?",
            "War ich 2025 öfter im Kino oder im Fitnessstudio?",
            "How long does the warranty of the washing machine last?",
            "Welche Restaurants habe ich in Lissabon besucht?",
            "Was hat das Hotel in Porto 2025 gekostet?",
            "Wie viele Fotos habe ich auf meiner letzten Reise in die Schweiz gemacht?");

    private SampleQuestions() {}

    /** Whether the summary of an account shows the sample. That of an earlier release has no bookings to ask about. */
    static boolean fit(JsonObject summary) {
        return summary.getBoolean("sample") && summary.getJsonObject("features").containsKey("booking");
    }

    /** Lists them. The question for a passage is always in English, like the sample's texts. */
    static List<String> list(boolean inGerman) {
        return inGerman ? GERMAN : ENGLISH;
    }
}
