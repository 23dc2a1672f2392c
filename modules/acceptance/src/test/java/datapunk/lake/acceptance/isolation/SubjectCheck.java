package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.model.kind.KindGroup;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks about a subject as each member, as the administrator who has no data, and with keys that lack a kind of data. */
final class SubjectCheck {
    private final Household household;
    private final Account holder;
    private final Map<KindGroup, String> keysWithout = new EnumMap<>(KindGroup.class);

    SubjectCheck(Household household, Account holder) {
        this.household = household;
        this.holder = holder;
    }

    /** There is no default, so that a new subject does not compile until it says what a key needs. */
    private static List<KindGroup> listNeededGroups(Subject subject) {
        return switch (subject) {
            case VISITS, DAYS, COUNTRIES, TRIPS, MOVES, HOMES -> List.of(KindGroup.PLACES);
            case CONTACT -> List.of(KindGroup.MAIL, KindGroup.CHATS);
            case WORKOUTS, STEPS, SLEEP, HEALTH -> List.of(KindGroup.HEALTH);
            case PLAYS, WATCHES, SEARCHES, PAGES -> List.of(KindGroup.WEB);
            case PHOTOS -> List.of(KindGroup.PHOTOS);
            case EVENTS -> List.of(KindGroup.APPOINTMENTS);
            case POSTS -> List.of(KindGroup.POSTS);
            case NOTES -> List.of(KindGroup.DOCUMENTS);
            case ENCOUNTERS -> List.of(KindGroup.APPOINTMENTS, KindGroup.PHOTOS);
            case BIRTHDAYS -> List.of(KindGroup.CONTACTS);
            case SPENDING -> List.of(KindGroup.MONEY);
            case PURCHASES -> List.of(KindGroup.BOOKINGS);
        };
    }

    static Request ask(Subject subject) {
        String parameters = switch (subject) {
            case COUNTRIES -> "operation=rank";
            case HEALTH -> "operation=last&kind=weight";
            case PURCHASES -> "operation=last&kind=event";
            default -> "operation=last";
        };
        return Request.of(
                "GET /api/answers?" + parameters + "&subject=" + subject.name().toLowerCase(Locale.ROOT));
    }

    void run(Subject subject) {
        Request request = ask(subject);
        for (Account member : household.members()) {
            for (Request same : List.of(request, request.using("apiKey"))) {
                Reply own = household.send(member, same);
                assertTrue(own.json().containsKey("answer"), () -> "Life needs data for this subject: " + own);
            }
        }
        Reply empty = household.send(household.administrator, request);
        assertFalse(empty.json().containsKey("answer"), empty::toString);
        for (KindGroup group : listNeededGroups(subject)) {
            holder.put("narrowKey", keysWithout.computeIfAbsent(group, this::createKeyWithout));
            Reply refused = holder.send(request.using("narrowKey"));
            assertEquals(403, refused.status(), refused::toString);
            holder.assertAbsentFrom(refused.text(), refused);
        }
    }

    private String createKeyWithout(KindGroup lacking) {
        String kinds = Stream.of(KindGroup.values())
                .filter(group -> group != lacking)
                .map(group -> "'" + group.code() + "'")
                .collect(Collectors.joining(","));
        return holder.own("POST /api/keys", "{'name':'No " + lacking.code() + "','kinds':[" + kinds + "]}")
                .at("/key");
    }
}
