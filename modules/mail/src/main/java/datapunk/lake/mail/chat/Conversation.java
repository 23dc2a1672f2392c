package datapunk.lake.mail.chat;

import datapunk.lake.mail.query.AddressBook;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A conversation, as its last message describes it. */
record Conversation(Heading heading, ChatMessage last) {
    /** Reads a row of {@code conversations.sql}. */
    static Conversation of(Row row) {
        ChatMessage last = ChatMessage.of(row);
        return new Conversation(
                new Heading(
                        row.getUUID(8),
                        Objects.requireNonNullElse(ChatMessage.text(last.attributes(), "service"), row.getString(9)),
                        Objects.requireNonNullElse(row.getString(10), ""),
                        List.of(row.getArrayOfStrings(11)),
                        last.attributes()),
                last);
    }

    /** The zone in which its stored times show the clock of a viewer. */
    ZoneId zoneFor(ZoneId viewer) {
        return last.isWallClock() ? ZoneId.of("UTC") : viewer;
    }

    JsonObject json(AddressBook contacts) {
        return new JsonObject()
                .put("id", heading.id().toString())
                .put("service", heading.service())
                .put("title", heading.title())
                .put("addresses", new JsonArray(heading.addresses()))
                .put("contact", heading.contact(contacts).orElse(null))
                .put("last", last.json(contacts, Map.of()));
    }
}
