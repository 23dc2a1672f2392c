package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.chat.PhoneNumbers;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Writes the call or the messages of one page. The owner's messages wait for a reply, which names the other side. */
final class VoicePage {
    private static final Feed FEED = Feed.measured("google.voice");
    private static final Map<String, String> CALLS =
            Map.of("placed", "outgoing", "received", "incoming", "missed", "missed", "voicemail", "voicemail");
    private static final Set<String> PLACEHOLDERS = Set.of("MMS Sent", "MMS Received");
    private static final Pattern EXTENSION = Pattern.compile("\\.\\w{3,4}$");
    private static final int MAX_WAITING_BYTES = 256 << 10;
    /** Takeout shortens a file's name to this many characters before its extension. */
    private static final int MAX_STEM = 50;

    private final Content content;
    private final Sink sink;
    private final ChatWriter writer;
    private final NavigableMap<Long, Element> waiting = new TreeMap<>();
    private @Nullable Conversation conversation;
    private String title = "";
    private int shortenedNames;

    VoicePage(Content content, Sink sink) {
        this.content = content;
        this.sink = sink;
        this.writer = new ChatWriter(FEED, sink, false);
    }

    /** Adds the start of the page, or one of the messages after it. */
    void add(Element part, long offset) {
        if (offset == 0) {
            title = part.getElementsByTag("title").text();
        }
        if (conversation == null) {
            List<VoiceParty> others = part.getElementsByClass("tel").stream()
                    .filter(link -> !isOwner(link))
                    .map(VoiceParty::of)
                    .distinct()
                    .toList();
            conversation = others.isEmpty() ? null : VoiceParty.toConversation(others);
        }
        if (offset > 0 || !part.getElementsByClass("haudio").isEmpty()) {
            waiting.put(offset, part);
            if (conversation != null || offset > MAX_WAITING_BYTES) {
                flush();
            }
        }
    }
    /** Writes the messages that are waiting. */
    void flush() {
        if (!waiting.isEmpty()) {
            Conversation known =
                    conversation == null ? VoiceParty.toConversation(List.of(findRecipient())) : conversation;
            conversation = known;
            waiting.forEach((offset, part) -> write(known, part, offset));
            waiting.clear();
        }
    }
    /** The owner's name is an abbreviation, whatever the language. */
    private static boolean isOwner(Element link) {
        return !link.getElementsByTag("abbr").isEmpty();
    }

    private VoiceParty findRecipient() {
        Matcher file = TakeoutSurvey.VOICE_PAGE.matcher(Content.alike(content.name()));
        boolean isNamed = file.matches() && !file.group("party").isBlank();
        String titled = title.startsWith("Me to ") ? title.substring("Me to ".length()) : "";
        String name = titled.isEmpty() && isNamed ? file.group("party") : titled;
        if (!PhoneNumbers.digits(name).isEmpty()) {
            return new VoiceParty("", PhoneNumbers.digits(name));
        }
        Optional<String> number = isNamed
                ? TakeoutSurvey.of(content, sink).findNumber(file.group("party"), file.group("time"))
                : Optional.empty();
        number.ifPresent(_ ->
                sink.assumed("Unanswered messages name no number; assumed the one that the contact used at the time."));
        return new VoiceParty(name, number.orElse(""));
    }

    private void write(Conversation known, Element part, long offset) {
        boolean isCall = offset == 0;
        sink.count(isCall ? "calls" : "messages");
        String field = isCall ? "published" : "dt";
        String written = part.getElementsByClass(field).attr("title");
        Optional<ParsedTimestamp> time = ParsedTimestamp.parse(written).filter(parsed -> !parsed.assumedUtc());
        if (time.isEmpty()) {
            reject(written.isEmpty() ? "time-missing" : "time-invalid", field, part, offset);
            return;
        }
        OptionalLong seconds =
                isCall ? parseDuration(part.getElementsByClass("duration").attr("title")) : OptionalLong.of(0);
        if (seconds.isEmpty()) {
            reject("value-invalid", "duration", part, offset);
            return;
        }
        ChatMessage message = writer.message(offset);
        message.at(time.get().millis());
        List<Attachment> files =
                part.stream().filter(VoicePage::isAttachment).map(this::locate).toList();
        files.forEach(message::attach);
        Element link = part.getElementsByClass("tel").first();
        VoiceParty party = link == null || isOwner(link) ? VoiceParty.UNKNOWN : VoiceParty.of(link);
        String detail;
        if (isCall) {
            detail = describeCall(message, part, party, seconds.getAsLong());
        } else {
            detail = part.getElementsByTag("q").stream()
                    .map(Element::wholeText)
                    .collect(Collectors.joining())
                    .strip();
            message.from(party.name(), party.number(), link == null ? Direction.UNKNOWN : Direction.of(isOwner(link)));
            message.text(!files.isEmpty() && PLACEHOLDERS.contains(detail) ? "" : detail);
        }
        writer.writeNumbered(known, message, ItemRecord.key(field, time.get().millis(), party.number(), detail));
    }
    /** Makes the message a call, and returns its type. A recording has none. */
    private static String describeCall(ChatMessage message, Element page, VoiceParty party, long seconds) {
        String type = page.select("a[rel=tag]").eachAttr("href").stream()
                .flatMap(tag -> Stream.ofNullable(CALLS.get(tag.substring(tag.indexOf('#') + 1))))
                .max(Comparator.naturalOrder())
                .orElse("");
        message.call(type, seconds);
        if (type.equals("outgoing")) {
            message.from("", "", Direction.OUT);
        } else if (!type.isEmpty()) {
            message.from(party.name(), party.number(), Direction.IN);
        }
        message.text(page.getElementsByClass("full-text").text());
        return type;
    }

    private static OptionalLong parseDuration(String text) {
        try {
            return OptionalLong.of(text.isEmpty() ? 0 : Duration.parse(text).toSeconds());
        } catch (DateTimeParseException _) {
            return OptionalLong.empty();
        }
    }

    private void reject(String reason, String field, Element part, long offset) {
        sink.reject(
                reason,
                field,
                offset,
                JsonTreeWriter.toText(new JsonTree.TextNode(part.text()), JsonElement.MAX_FRAGMENT));
    }

    private static boolean isAttachment(Element element) {
        return element.hasAttr("src")
                || (element.hasAttr("href") && (element.hasClass("video") || element.hasClass("vcard")));
    }
    /** The pages name most files without their extensions. */
    private Attachment locate(Element element) {
        sink.count("attachments");
        String name = Content.alike(element.attr(element.hasAttr("src") ? "src" : "href"));
        String stem = EXTENSION.matcher(name).replaceFirst("");
        TakeoutSurvey survey = TakeoutSurvey.of(content, sink);
        Optional<String> file = survey.findFile(stem)
                .or(() -> survey.findFile(
                        EXTENSION.matcher(Content.alike(content.name())).replaceFirst("")));
        if (file.isEmpty() && stem.length() > MAX_STEM) {
            file = survey.findFile(
                    stem.substring(0, MAX_STEM) + (shortenedNames == 0 ? "" : "(" + shortenedNames + ")"));
            shortenedNames++;
            file.ifPresent(
                    _ -> sink.assumed("Attachments with the same name were matched to their messages in order."));
        }
        String type = element.nameIs("img")
                ? "image"
                : element.nameIs("audio") ? "audio" : element.hasClass("video") ? "video" : "file";
        return file.map(found -> Attachment.at(found, content, type, -1))
                .orElseGet(() -> Attachment.absent(name, type, -1));
    }
}
