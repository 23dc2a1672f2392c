package datapunk.lake.model.kind;

import datapunk.lake.model.MapLinks;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a record's texts that belong to another group than the record: a statement in a note or an email, and a
 * location in a chat or post. A caller without that group gets the record without them.
 */
public final class ForeignParts {
    /** The groups that such parts belong to. */
    public static final List<KindGroup> GROUPS = List.of(KindGroup.MONEY, KindGroup.PLACES);

    private static final Set<ObservationKind> WRITTEN = EnumSet.of(
            ObservationKind.MESSAGE,
            ObservationKind.NOTE,
            ObservationKind.CHAT,
            ObservationKind.POST,
            ObservationKind.EVENT,
            ObservationKind.TASK);

    /** As in {@code 52.5200, 13.4050}, {@code 52.5200° N 13.4050° E} or {@code 52°31'12"N 13°24'18"E}. */
    private static final Pattern COORDINATES = Pattern.compile("""
            (?<![\\d.,]) -?\\d\\d?[.,]\\d{4,20}+ [^\\d]{1,16}? -?\\d{1,3}[.,]\\d{4,20}+ (?:°?\\s?[EWO](?!\\p{L}))?
            | \\d{1,3}°\\s?\\d[\\d.,'’′"”″\\s]{1,20}+[NSEWO]""", Pattern.COMMENTS);

    private ForeignParts() {}

    /** Lists the groups of which a caller may read the files that came with chats. */
    public static Set<KindGroup> listGroupsOfChatFiles(Set<KindGroup> allowed) {
        return Stream.of(KindGroup.values())
                .filter(group ->
                        allowed.contains(KindGroup.CHATS) && (allowed.contains(group) || !GROUPS.contains(group)))
                .collect(Collectors.toSet());
    }

    /** Whether records of a kind can have such parts in their own texts. */
    public static boolean occurIn(ObservationKind kind) {
        return WRITTEN.contains(kind);
    }

    /** Lists those of the {@link #GROUPS} that a caller may not read. */
    public static List<KindGroup> listWithheld(Set<KindGroup> allowed) {
        return GROUPS.stream().filter(group -> !allowed.contains(group)).toList();
    }

    /** Returns the text of a record without the parts of some groups. */
    public static String remove(List<KindGroup> groups, ObservationKind kind, String text, boolean isLocation) {
        Texts texts = Texts.of("", text);
        for (KindGroup group : groups) {
            texts = remove(group, kind, texts, isLocation);
        }
        return texts.body();
    }

    /**
     * Returns the texts of a record without the parts of one of the {@link #GROUPS}.
     *
     * @param isLocation whether it is a message that only shares a location, so that its text names the place
     */
    public static Texts remove(KindGroup group, ObservationKind kind, Texts texts, boolean isLocation) {
        if (group == KindGroup.MONEY) {
            return occurIn(kind) ? texts.withBody(BankStatements.remove(texts.body())) : texts;
        }
        if (kind != ObservationKind.CHAT && kind != ObservationKind.POST) {
            return texts;
        }
        Texts left = MapLinks.remove(texts.withBody(MapLinks.removePinFiles(texts.body())), isLocation);
        return left.body().chars().anyMatch(Character::isDigit)
                ? left.withBody(COORDINATES.matcher(left.body()).replaceAll(""))
                : left;
    }
}
