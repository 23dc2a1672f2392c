package datapunk.lake.formats.telegram;

import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Goes through the messages of an export, and notes on the way what it says about the account and its chats. */
final class Export {
    private static final List<String> LISTS = List.of("chats.list", "left_chats.list");
    private static final String MESSAGES = "messages";
    private static final Set<String> WANTED = wanted();
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|\\\\)");
    private static final Pattern UNQUOTED = Pattern.compile("(\n *\"document_id\": )([^\"\r\n]*+)(?=\r?\n)");

    private final Account account = new Account();
    /** By their offsets; that of a single chat is 0. */
    private final Map<Long, Chat> chats = new HashMap<>();

    private static Set<String> wanted() {
        var names = new HashSet<>(List.of(Account.OWNER, Account.CONTACTS));
        names.addAll(LISTS);
        Stream.concat(Chat.FIELDS.stream(), Stream.of(MESSAGES)).forEach(field -> {
            names.add(field);
            LISTS.forEach(list -> names.add(list + "." + field));
        });
        return Set.copyOf(names);
    }

    /** Telegram writes control characters as {@code \x01}, and version 4.1.1 left the files of emojis unquoted. */
    private static String repair(String json) {
        String escaped = ESCAPE.matcher(json).replaceAll(found -> found.group(1) == null ? "$0" : "\\\\u00$1");
        return UNQUOTED.matcher(escaped).replaceAll("$1\"$2\"");
    }

    Account account() {
        return account;
    }

    /**
     * Reads the export from its beginning. What an earlier reading found is kept.
     *
     * @param messages receives each message, and returns whether to continue
     * @return what is damaged, if anything
     */
    Optional<String> read(InputStream in, BiPredicate<Chat, JsonElement> messages) throws IOException {
        var elements = new JsonElementReader(in, WANTED, Set.of("text_entities")).repairWith(Export::repair);
        Chat chat = chats.computeIfAbsent(0L, _ -> new Chat());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            String name = element.name();
            if (name.endsWith(MESSAGES)) {
                if (!messages.test(chat, element)) {
                    break;
                }
            } else if (LISTS.contains(name)) {
                chat = chats.computeIfAbsent(element.position(), _ -> new Chat());
            } else if (name.equals(Account.OWNER) || name.equals(Account.CONTACTS)) {
                account.add(element);
            } else {
                chat.set(name.substring(name.lastIndexOf('.') + 1), element.tree());
            }
        }
        return elements.damage();
    }
}
