package datapunk.lake.bench.search;

import datapunk.lake.model.Texts;
import datapunk.lake.search.text.EmbeddingText;
import java.time.Instant;

/**
 * A generated email or page visit. Its time identifies it.
 *
 * @param origin the sender of an email, or the address of a page
 */
record Entry(Instant time, boolean isEmail, String title, String body, String origin) {

    /** What the lake embeds. */
    String embeddingText() {
        return EmbeddingText.of(Texts.of(title, body), isEmail);
    }

    /** What the baselines for words index, on one line. */
    String line() {
        return title + " " + body.replace('\n', ' ') + " " + origin;
    }
}
