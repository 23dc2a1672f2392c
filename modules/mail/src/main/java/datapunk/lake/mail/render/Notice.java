package datapunk.lake.mail.render;

import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** Why an email is not shown exactly as it was sent. */
enum Notice {
    ACTIVE_CONTENT("Scripts, forms or embedded content were removed."),
    IMAGE_UNAVAILABLE("Some inline images are missing, too large or in an unsupported format."),
    HTML_TOO_COMPLEX("The formatted version is too large or too deeply nested, so the plain text is shown."),
    TEXT_TRUNCATED("This email is very long, so only the beginning is shown."),
    MIME_TOO_COMPLEX("This email has too many parts or is nested too deeply, so some parts are not shown."),
    MIME_DAMAGED("This email is damaged or incomplete, so some content may be missing.");

    private final String detail;

    Notice(String detail) {
        this.detail = detail;
    }

    JsonObject json() {
        return new JsonObject()
                .put("code", name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .put("detail", detail);
    }
}
