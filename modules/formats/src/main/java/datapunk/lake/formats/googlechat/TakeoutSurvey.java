package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElementReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the files of messages do not say themselves. One survey serves both services, because a tgz must be unpacked for it. */
final class TakeoutSurvey implements ExportFiles.Survey {
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d_\\d\\d_\\d\\dZ";
    /** A page of Voice is named after the other side, the kind of call and the time. */
    static final Pattern VOICE_PAGE = Pattern.compile("(?<party>.*?) ?- (\\p{L}+ - )?(?<time>" + TIME + ").*\\.html");

    private static final Pattern VOICE_FILE = Pattern.compile("(^|/)(Calls|Spam)/[^/]*$|- " + TIME);
    /** The owner's name is in another element. */
    private static final Pattern OTHER_NUMBER = Pattern.compile("href=\"tel:([^\"]{3,30})\"\\s*>\\s*<span");

    /** The estimated memory at which the survey stops. */
    private static final int MAX_BYTES = 32 << 20;

    private static final int BYTES_PER_TEXT = 100;
    private final Set<String> owners = new HashSet<>();
    private final Map<String, ChatGroup> groups = new HashMap<>();
    private final Map<String, NavigableMap<String, String>> numbers = new HashMap<>();
    private final Map<String, String> extensions = new HashMap<>();
    private long used;

    static TakeoutSurvey of(Content content, Sink sink) {
        TakeoutSurvey survey = content.workspace().export().survey(TakeoutSurvey.class, TakeoutSurvey::new);
        if (survey.used > MAX_BYTES) {
            sink.assumed("The export has too many chat files to link all names and attachments.");
        }
        return survey;
    }

    private boolean reserve(String name) {
        used += BYTES_PER_TEXT + name.length();
        return used <= MAX_BYTES;
    }

    @Override
    public boolean select(String path) {
        String name = toName(path);
        if (name.equals("group_info.json") || name.equals("user_info.json")) {
            return reserve(path);
        }
        if (!name.contains("- ") || !VOICE_FILE.matcher(path).find() || !reserve(name)) {
            return false;
        }
        int dot = name.lastIndexOf('.');
        if (dot > 0 && !name.endsWith(".html")) {
            extensions.put(name.substring(0, dot), name.substring(dot));
        }
        return name.endsWith(".html") && !name.startsWith("+");
    }

    @Override
    public void read(String path, InputStream bytes) throws IOException {
        Matcher page = VOICE_PAGE.matcher(toName(path));
        if (page.matches()) {
            Matcher number =
                    OTHER_NUMBER.matcher(new String(bytes.readNBytes(ContentHead.LENGTH), StandardCharsets.ISO_8859_1));
            if (number.find()) {
                numbers.computeIfAbsent(page.group("party"), _ -> new TreeMap<>())
                        .put(page.group("time"), number.group(1).intern());
            }
        } else if (path.endsWith("user_info.json")) {
            new JsonElementReader(bytes, Set.of("user"), Set.of()).survey(user -> {
                if (user.tree().get("user_type").isPresent()) {
                    user.tree()
                            .get("email")
                            .nonBlankText()
                            .filter(this::reserve)
                            .ifPresent(email -> owners.add(email.toLowerCase(Locale.ROOT)));
                }
            });
        } else if (path.endsWith("group_info.json")) {
            ChatGroup group = ChatGroup.read(bytes);
            if (group.listTexts().allMatch(this::reserve)) {
                groups.put(toFolder(path), group);
            }
        }
    }

    private static String toName(String path) {
        return Content.alike(path.substring(path.lastIndexOf('/') + 1));
    }

    private static String toFolder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** The addresses of the account in lower case, if the export says. */
    Set<String> getOwners() {
        return owners;
    }

    Optional<ChatGroup> findGroup(Content messages) {
        return Optional.ofNullable(groups.get(toFolder(messages.path())));
    }
    /** Finds the number that a contact last used before a time, or else the first. A newer export gives the same answer. */
    Optional<String> findNumber(String contact, String time) {
        return Optional.ofNullable(numbers.get(contact))
                .map(used -> Objects.requireNonNullElse(used.floorEntry(time), used.firstEntry())
                        .getValue());
    }
    /** Finds the file that has this name before its extension. */
    Optional<String> findFile(String stem) {
        return Optional.ofNullable(extensions.get(stem)).map(extension -> stem + extension);
    }
}
