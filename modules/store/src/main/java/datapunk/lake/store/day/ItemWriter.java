package datapunk.lake.store.day;

import datapunk.lake.model.Item;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.BankStatements;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Writes items of one stream into their table. */
final class ItemWriter {
    private final CopyWriter copy;
    private final int shard;
    private final long stream;

    ItemWriter(Connection connection, int shard, long stream) throws SQLException {
        this.copy = new CopyWriter(connection, Sql.of(ItemWriter.class, "item_copy"));
        this.shard = shard;
        this.stream = stream;
    }

    /** Writes an item. @param timeless whether its time does not belong to its natural key */
    void write(Item item, boolean timeless) throws SQLException {
        Span span = item.span();
        copy.row(16).int4(shard).int4((int) stream);
        if (timeless) {
            copy.int8(Long.MIN_VALUE);
        } else {
            copy.instant(span.start().orElseThrow());
        }
        copy.uuid(item.id()).uuid(item.payload());
        instant(timeless ? span.start() : OptionalLong.empty());
        instant(span.end());
        if (item.shape().isPresent()) {
            byte[] ewkb = item.shape().get().ewkb();
            copy.bytes(ewkb, ewkb.length);
        } else {
            copy.nullValue();
        }
        Texts texts = item.texts();
        text(texts.title());
        text(texts.body());
        texts(texts.people());
        texts(texts.links());
        texts(texts.media());
        if (item.attributes().equals("{}")) {
            copy.nullValue();
        } else {
            copy.jsonb(item.attributes());
        }
        if (item.parent().isPresent()) {
            copy.uuid(item.parent().get());
        } else {
            copy.nullValue();
        }
        copy.int2(Math.min(stated(item), Short.MAX_VALUE));
    }

    /**
     * How many values an item states beside its key. Of several payloads under one key, the one with most is shown, so a
     * text whose statement an import left out counts less.
     */
    static int stated(Item item) {
        Texts texts = item.texts();
        return count(item.span().end().isPresent())
                + count(item.shape().isPresent())
                + count(item.parent().isPresent())
                + count(!texts.title().isEmpty())
                + count(!texts.body().isEmpty())
                + count(!texts.people().isEmpty())
                + count(!texts.links().isEmpty())
                + count(!texts.media().isEmpty())
                + members(item.attributes())
                - BankStatements.countGaps(texts.body());
    }

    private static int count(boolean stated) {
        return stated ? 1 : 0;
    }

    /** Number of members of a JSON object. */
    private static int members(String json) {
        int members = 0;
        int depth = 0;
        boolean text = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '"') {
                text = !text;
            } else if (text) {
                i += c == '\\' ? 1 : 0;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == '}' || c == ']') {
                depth--;
            } else if (c == ':' && depth == 1) {
                members++;
            }
        }
        return members;
    }

    private void instant(OptionalLong millis) throws SQLException {
        if (millis.isPresent()) {
            copy.instant(millis.getAsLong());
        } else {
            copy.nullValue();
        }
    }

    private void text(String text) throws SQLException {
        if (text.isEmpty()) {
            copy.nullValue();
        } else {
            copy.text(text);
        }
    }

    private void texts(List<String> texts) throws SQLException {
        if (texts.isEmpty()) {
            copy.nullValue();
        } else {
            copy.texts(texts.toArray(new @Nullable String[0]));
        }
    }

    /** Ends writing. */
    void end() throws SQLException {
        copy.end();
    }
}
