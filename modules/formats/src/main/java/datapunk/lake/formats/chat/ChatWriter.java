package datapunk.lake.formats.chat;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.Feed;
import datapunk.lake.model.MapLinks;

/** Turns the messages of one file into items, and numbers those that share a time. Not thread-safe. */
public final class ChatWriter {
    /** What the report says about a file with a message that is too long to keep. */
    public static final String TRUNCATED = "Of messages longer than 1 MB, only the first 1 MB was kept.";

    private final Feed feed;
    private final Sink sink;
    private final int step;
    private final RecentCounts positions = new RecentCounts();
    private final RecentCounts ordinals = new RecentCounts();
    private final RecentCounts details = new RecentCounts();
    private final AttributesBuilder attributes = new AttributesBuilder();

    /** @param isNewestFirst whether the file lists later messages before earlier ones */
    public ChatWriter(Feed feed, Sink sink, boolean isNewestFirst) {
        this.feed = feed;
        this.sink = sink;
        this.step = isNewestFirst ? -1 : 1;
    }

    /**
     * Begins a message; the one before must have been written.
     *
     * @param offset byte offset in the file
     */
    public ChatMessage message(long offset) {
        return new ChatMessage(offset, attributes);
    }

    /** Writes a message that its time and this key identify. */
    public void write(Conversation conversation, ChatMessage message, String key) {
        write(conversation, message, key, positions.add(message.time(), conversation.key()));
    }

    /**
     * Writes a message without an ID. Equal ones at the same time are numbered, so that all of them are kept. Map links do
     * not count, because the item's ID could be used to test guesses of a deleted location.
     */
    public void writeNumbered(Conversation conversation, ChatMessage message, String key) {
        String plain = MapLinks.remove(key);
        write(conversation, message, plain + ordinals.add(message.time(), plain));
    }

    /**
     * Writes a message that the file may contain several times. Equal ones at the same time are one, unless they differ in a
     * detail that not every export has, and that therefore cannot be part of the key.
     */
    public void writeOnce(Conversation conversation, ChatMessage message, String key, String detail) {
        long time = message.time();
        if (details.add(time, key + detail) == 0) {
            writeNumbered(conversation, message, key);
        } else {
            String plain = MapLinks.remove(key);
            write(conversation, message, plain + ordinals.last(time, plain), positions.last(time, conversation.key()));
        }
    }

    private void write(Conversation conversation, ChatMessage message, String key, int position) {
        sink.record(message.item(feed, conversation, key, step * position));
    }
}
