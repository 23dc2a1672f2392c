package datapunk.lake.formats.whatsapp;

import datapunk.lake.formats.Content;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the name of a chat in that of its file, folder or zip, which is the only place where an export has it. */
final class ChatName {
    private static final String APP = "(?:WhatsApp|واتساب|واتس ?اب|واتساپ)";
    private static final String WITH =
            "(?:with|mit|con|com|avec|met|med|amb|cu|dengan|với|z|ze|s|se|sa|с|со|з|із|με|مع|با|עם|กับ)";
    private static final Pattern EXTENSION = Pattern.compile("(?i)(?: ?\\(\\d{1,2}\\))?(?:\\.(?:txt|zip|gz)){0,5}$");
    private static final List<Pattern> TEMPLATES = Stream.of(
                    "^.{0,255}?" + APP + "[ -]?(?:Chat|keskustelu|csevegés) ?[-–:_] (.+)",
                    "^.{0,255}?" + APP + "(?:[ -]\\p{L}+)?? " + WITH + " (?:контактом |uživatelem |používateľom )?(.+)",
                    APP + "-keskustelu (?:henkilön )?(.{1,255}) kanssa",
                    "^(.{1,255}) (?:ile|के साथ) " + APP + " .+",
                    "^(.{1,255}?) ?(?:との|님과의|과의|와의) ?" + APP + ".*",
                    "[与與和] ?(.{1,255}?) ?的 ?" + APP + ".*")
            .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE))
            .toList();
    private static final Pattern COPY = Pattern.compile("(.+?)(?:[ -]\\d{1,2}| - Copy| copy(?: \\d+)?)");

    private ChatName() {}

    /**
     * The name, or empty.
     *
     * @param known names that the chat itself contains; they identify the copy of a file
     */
    static String of(Content content, Set<String> known) {
        for (String file : List.of(content.name(), content.folder(), content.archive())) {
            String stem = EXTENSION.matcher(Marks.name(unescaped(file))).replaceFirst("");
            String name = inTemplate(stem.indexOf(' ') < 0 ? stem.replace('_', ' ') : stem);
            if (!name.isEmpty()) {
                Matcher copy = COPY.matcher(name);
                return !known.contains(name) && copy.matches() && known.contains(copy.group(1)) ? copy.group(1) : name;
            }
        }
        return "";
    }

    /** Undoes the escapes that a download may have left in a name. */
    private static String unescaped(String file) {
        try {
            return file.contains("%20") ? URLDecoder.decode(file.replace("+", "%2B"), StandardCharsets.UTF_8) : file;
        } catch (IllegalArgumentException _) {
            return file;
        }
    }

    private static String inTemplate(String stem) {
        for (Pattern template : TEMPLATES) {
            Matcher found = template.matcher(stem);
            if (found.matches()) {
                return found.group(1).strip();
            }
        }
        return "";
    }

    /** Whether a chat is named after this sender. File names lack some characters, and write numbers differently. */
    static boolean isOf(String name, String sender) {
        String letters = essence(name);
        return name.equals(sender) || (!letters.isEmpty() && letters.equals(essence(sender)));
    }

    private static String essence(String name) {
        return name.replaceAll("[\\p{Punct}\\s]", "");
    }
}
