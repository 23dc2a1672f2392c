package datapunk.lake.model.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ObservationKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KindGroupTest {
    @Test
    void theHelpTextNamesEveryGroup() {
        assertEquals(
                Stream.of(KindGroup.values()).map(KindGroup::code).collect(Collectors.toSet()),
                Set.of(KindGroup.HELP.split(", ", -1)));
    }

    @Test
    void everyGroupHasAKindAndAllOfThemHaveAllKinds() {
        for (KindGroup group : KindGroup.values()) {
            assertTrue(!KindGroup.kinds(Set.of(group)).isEmpty(), group::code);
        }
        assertEquals(EnumSet.allOf(ObservationKind.class), KindGroup.kinds(List.of(KindGroup.values())));
    }

    @Test
    void appointmentsAndContactsHaveTheirOwnWords() {
        assertEquals(Set.of(ObservationKind.CONTACT), KindGroup.kinds(Set.of(KindGroup.CONTACTS)));
        assertEquals(
                Set.of(ObservationKind.EVENT, ObservationKind.TASK), KindGroup.kinds(Set.of(KindGroup.APPOINTMENTS)));
        for (KindGroup group : KindGroup.values()) {
            assertEquals(Set.of(group), KindGroup.of(KindGroup.kinds(Set.of(group))));
        }
    }

    @Test
    void postsAreInNoOtherGroup() {
        assertEquals(KindGroup.POSTS, KindGroup.of(ObservationKind.POST));
        assertEquals(Set.of(ObservationKind.POST), KindGroup.kinds(Set.of(KindGroup.POSTS)));
    }

    @Test
    void mailDoesNotIncludeChats() {
        assertEquals(Set.of(ObservationKind.MESSAGE), KindGroup.kinds(Set.of(KindGroup.MAIL)));
        assertEquals(Set.of(ObservationKind.CHAT, ObservationKind.CALL), KindGroup.kinds(Set.of(KindGroup.CHATS)));
    }

    @Test
    void aWordMeansAllOfItsKinds() {
        assertEquals(Optional.of(KindGroup.CONTACTS), KindGroup.of("contacts"));
        assertEquals(
                Set.of(ObservationKind.EVENT, ObservationKind.TASK, ObservationKind.CONTACT),
                KindGroup.kinds(Set.of(KindGroup.APPOINTMENTS, KindGroup.CONTACTS)));
        assertEquals(
                Set.of(KindGroup.HEALTH, KindGroup.DEVICES),
                KindGroup.of(List.of(ObservationKind.STEPS, ObservationKind.BATTERY, ObservationKind.SLEEP)));
        assertEquals(Optional.empty(), KindGroup.of("calendar"));
    }
}
