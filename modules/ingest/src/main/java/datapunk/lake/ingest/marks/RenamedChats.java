package datapunk.lake.ingest.marks;

import datapunk.lake.bus.store.removal.ChatContext;
import datapunk.lake.bus.store.removal.MarkApi.Candidate;
import datapunk.lake.formats.chat.ConversationNames;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Finds, in one pass over a file, the marks that were made while its conversations had other names. */
final class RenamedChats {
    private static final int MIN_SHARED_MESSAGES = 3;
    private static final int SHARED_PER_MISSING = 9;

    private record Sample(UUID parent, String checksum) {}

    /** What a conversation of the file shares with a former one. */
    private static final class Overlap {
        private final Set<RecordAnchor> messages = new HashSet<>();
        private final Set<String> checksums = new HashSet<>();
        private final Set<String> senders = new HashSet<>();
        private final List<Map.Entry<Candidate, RecordAnchor>> marked = new ArrayList<>();
        private boolean hasIncoming;

        void add(RecordAnchor anchor, ItemRecord message) {
            messages.add(anchor);
            message.texts().people().stream().findFirst().ifPresent(senders::add);
            hasIncoming |= message.attributes().contains("\"direction\":\"in\"");
        }
    }

    /** A conversation of the file. */
    private record Chat(UUID id, RecordAnchor first, LongSummaryStatistics times, Map<UUID, Overlap> overlaps) {
        Overlap findOverlap(UUID former) {
            return overlaps.computeIfAbsent(former, _ -> new Overlap());
        }
    }

    private final TreeMap<Long, Set<Sample>> samples = new TreeMap<>();
    private final Map<Long, List<Candidate>> messages = new HashMap<>();
    private final IdentityHashMap<ChatContext, Optional<String>> keys = new IdentityHashMap<>();
    private final List<Candidate> conversations = new ArrayList<>();
    private final Map<String, Chat> chats = new HashMap<>();

    /** Looks for a mark that has contexts. */
    void seek(Candidate mark, Feed feed) {
        boolean hasKey = false;
        for (ChatContext context : mark.contexts()) {
            hasKey |= keys.computeIfAbsent(context, _ -> learn(context, feed)).isPresent() || context.isEmptied();
        }
        if (mark.isConversation()) {
            conversations.add(mark);
        } else if (hasKey) {
            messages.computeIfAbsent(mark.identity().time(), _ -> new ArrayList<>())
                    .add(mark);
        }
    }

    /** Adds the samples of a context, and returns the key that its conversation had. */
    private Optional<String> learn(ChatContext context, Feed feed) {
        for (ChatContext.Sample sample : context.samples()) {
            samples.computeIfAbsent(sample.time(), _ -> new HashSet<>())
                    .add(new Sample(context.parent(), sample.checksum()));
        }
        return ConversationNames.findKey(feed, context.parent(), context.title());
    }

    boolean isSeeking() {
        return !messages.isEmpty() || !conversations.isEmpty();
    }

    void add(RecordAnchor anchor, ItemRecord message) {
        Optional<String> parent = message.parent().filter(ConversationNames::isNamed);
        if (!isSeeking() || parent.isEmpty() || message.span().start().isEmpty()) {
            return;
        }
        long time = message.span().start().getAsLong();
        Chat chat = chats.computeIfAbsent(
                parent.get(),
                key -> new Chat(
                        ItemRecord.id(message.feed(), key), anchor, new LongSummaryStatistics(), new HashMap<>()));
        chat.times().accept(time);
        for (Sample sample : samples.getOrDefault(time, Set.of())) {
            if (new Sha256()
                    .add(message.texts().body().getBytes(StandardCharsets.UTF_8))
                    .hex()
                    .startsWith(sample.checksum())) {
                chat.findOverlap(sample.parent()).add(anchor, message);
                chat.findOverlap(sample.parent()).checksums.add(sample.checksum());
            }
        }
        for (Candidate mark : messages.getOrDefault(time, List.of())) {
            for (ChatContext former : mark.contexts()) {
                Optional<UUID> id = keys.getOrDefault(former, Optional.empty())
                        .map(key -> ConversationNames.computeId(message, key));
                if (id.equals(Optional.of(mark.identity().id()))) {
                    chat.findOverlap(former.parent()).add(anchor, message);
                    chat.findOverlap(former.parent()).marked.add(Map.entry(mark, anchor));
                } else if (former.isEmptied()) {
                    chat.findOverlap(former.parent()).marked.add(Map.entry(mark, anchor));
                }
            }
        }
    }

    /** Reports the marks of the conversations that were recognised, after the last record. */
    void finish(BiConsumer<Candidate, RecordAnchor> found) {
        for (Chat chat : chats.values()) {
            chat.overlaps().forEach((former, overlap) -> {
                if (!former.equals(chat.id()) && isSame(chat, former, overlap)) {
                    overlap.marked.forEach(match -> found.accept(match.getKey(), match.getValue()));
                    conversations.stream()
                            .filter(mark -> mark.identity().id().equals(former))
                            .forEach(mark -> found.accept(mark, chat.first()));
                }
            });
        }
    }

    /** What the user has sent is no proof by itself, because it may have gone to several people. */
    private boolean isSame(Chat chat, UUID former, Overlap overlap) {
        long missing = samples.subMap(chat.times().getMin(), true, chat.times().getMax(), true).values().stream()
                .flatMap(Set::stream)
                .filter(sample -> sample.parent().equals(former) && !overlap.checksums.contains(sample.checksum()))
                .count();
        return overlap.messages.size() >= Math.max(MIN_SHARED_MESSAGES, SHARED_PER_MISSING * missing)
                && (overlap.hasIncoming || overlap.senders.size() > 1);
    }
}
