package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The name and members of a direct message or space in Google Chat. */
final class ChatGroup {
    /** Every message lists the addresses of a group of up to this size. */
    private static final int MAX_MEMBERS = 20;

    private static final int TITLE_MEMBERS = 5;
    private final SortedSet<Member> members =
            new TreeSet<>(Comparator.comparing(Member::name).thenComparing(Member::email));
    private String name = "";

    /** A member, of whom a deleted account leaves no address. */
    record Member(String name, String email) {
        static Member of(JsonTree user) {
            String email = user.get("email").nonBlankText().orElse("").toLowerCase(Locale.ROOT);
            return new Member(user.get("name").nonBlankText().orElse(email), email);
        }
    }
    /** Reads {@code group_info.json}, or takes the senders in {@code messages.json} as the members. */
    static ChatGroup read(InputStream bytes) {
        var group = new ChatGroup();
        new JsonElementReader(bytes, Set.of("name", "members", "messages"), Set.of()).survey(element -> {
            Member member = Member.of(element.within("creator").tree());
            if (element.name().equals("name")) {
                group.name = element.tree()
                        .nonBlankText()
                        .filter(text -> !text.equals("Group Chat"))
                        .orElse("");
            } else if (!member.name().isEmpty() && group.members.size() <= MAX_MEMBERS) {
                group.members.add(member);
            }
        });
        return group;
    }

    Stream<String> listTexts() {
        return Stream.concat(
                Stream.of(name), members.stream().flatMap(member -> Stream.of(member.name(), member.email())));
    }

    /** Returns the name of the member with this address, or else the address. */
    String nameMember(String email) {
        return members.stream()
                .filter(member -> member.email().equalsIgnoreCase(email))
                .map(Member::name)
                .findFirst()
                .orElse(email);
    }

    Conversation toConversation(String id, Set<String> owners) {
        List<Member> others = members.stream()
                .filter(member -> !owners.contains(member.email()))
                .toList();
        List<String> addresses = members.size() > MAX_MEMBERS
                ? List.of()
                : others.stream()
                        .map(Member::email)
                        .filter(email -> !email.isEmpty())
                        .distinct()
                        .toList();
        String title = name.isEmpty()
                ? others.stream().limit(TITLE_MEMBERS).map(Member::name).collect(Collectors.joining(", "))
                : name;
        boolean isPair = name.isEmpty() && others.size() == 1;
        // A single address would give a space the name of that contact.
        return new Conversation(
                "id:" + id,
                title,
                isPair || addresses.size() > 1 ? addresses : List.of(),
                isPair ? List.of(title, others.getFirst().email()) : List.of());
    }
}
