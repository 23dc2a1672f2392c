package datapunk.lake.formats.imessage;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reactions, which are rows of their own in the table of messages. Stickers have files, and so remain messages. */
final class Tapbacks {
    private static final String TYPE = "associated_message_type";
    private static final String TARGET = "associated_message_guid";
    private static final int ADDED = 2000;
    private static final int REMOVED = 3000;
    private static final int STICKER_REMOVED = 3007;
    /** The type after these has its emoji in a column. */
    private static final List<String> EMOJI = List.of("❤️", "👍", "👎", "😂", "‼️", "❓");

    /** @param sender empty for the user */
    record Reaction(String emoji, String sender) {}

    private Tapbacks() {}

    static boolean isTapback(Row row) {
        long type = row.getNumber(TYPE);
        return type >= ADDED && type <= REMOVED + EMOJI.size() && type % 1000 <= EMOJI.size();
    }

    /** Such a row has no file, and leaves the other reactions of its sender as they are. */
    static boolean removesSticker(Row row) {
        return row.getNumber(TYPE) == STICKER_REMOVED;
    }

    /** The GUID in {@code p:0/GUID} or {@code bp:GUID}. */
    static String getTarget(Row row) {
        String target = row.getText(TARGET);
        return target.substring(Math.max(target.indexOf('/'), target.indexOf(':')) + 1);
    }

    /** Returns the reactions that remain. Each person has at most one for each part of a message. */
    static List<Reaction> replay(Stream<Row> rows, Function<Row, String> senders) {
        Map<String, Reaction> current = new TreeMap<>();
        rows.sorted(Comparator.comparingLong(row -> row.getMillis("date"))).forEachOrdered(row -> {
            int kind = (int) (row.getNumber(TYPE) % 1000);
            String emoji = kind < EMOJI.size() ? EMOJI.get(kind) : row.getText("associated_message_emoji");
            var reaction = new Reaction(emoji, senders.apply(row));
            String key = reaction.sender() + " " + row.getText(TARGET);
            if (row.getNumber(TYPE) < REMOVED) {
                current.put(key, reaction);
            } else if (emoji.isEmpty() || reaction.equals(current.get(key))) {
                current.remove(key);
            }
        });
        return List.copyOf(current.values());
    }
}
