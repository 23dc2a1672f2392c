package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.PhoneNumbers;
import java.util.List;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/**
 * Somebody who takes part in a call or conversation of Google Voice.
 *
 * @param name from the contacts, or empty
 * @param number empty if it was withheld or is unknown
 */
record VoiceParty(String name, String number) {
    static final VoiceParty UNKNOWN = new VoiceParty("", "");
    /** Reads a link to a phone number. Without a contact, the number may stand in for the name. */
    static VoiceParty of(Element link) {
        String target = link.attr("href");
        return new VoiceParty(
                PhoneNumbers.digits(link.text()).isEmpty() ? link.text() : "",
                target.substring(target.indexOf(':') + 1).strip());
    }

    static Conversation toConversation(List<VoiceParty> others) {
        List<String> numbers = others.stream()
                .map(VoiceParty::number)
                .filter(number -> !number.isEmpty())
                .distinct()
                .sorted()
                .toList();
        String title = others.stream()
                .map(party -> party.name.isEmpty() ? party.number : party.name)
                .sorted()
                .collect(Collectors.joining(", "));
        return new Conversation(
                numbers.isEmpty() ? "name:" + title : "addresses:" + String.join("~", numbers),
                title,
                numbers,
                others.size() == 1 ? List.of(others.getFirst().name, others.getFirst().number) : List.of());
    }
}
