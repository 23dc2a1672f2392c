package datapunk.lake.backup.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import datapunk.lake.store.transfer.AccountEntry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class AccountChoiceTest {
    private static final AccountEntry OWNER = account(1, "owner", 10);
    private static final AccountEntry ANNA = account(2, "Anna", 20);
    private static final AccountEntry DELETED_ANNA = new AccountEntry(ANNA.owner(), "", 20, true, true);
    private static final AccountChoice PLAIN = choose("Anna");
    private static final AccountChoice RENAMING = new AccountChoice("Anna", Optional.of("Anne"));

    private static AccountEntry account(int number, String name, long created) {
        return new AccountEntry(new Owner(number), name, created, false, false);
    }

    private static AccountChoice choose(String typed) {
        return new AccountChoice(typed, Optional.empty());
    }

    private static void assertRefused(String text, Executable choice) {
        String message = assertThrows(RuntimeException.class, choice).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void onlyMembersOfTheBackupCanBeChosen() {
        var backup =
                List.of(OWNER, ANNA, account(3, "Ben", 30), new AccountEntry(new Owner(4), "Cleo", 40, true, true));
        assertEquals(ANNA, choose("anna").findInBackup(backup));
        assertEquals(ANNA, choose("2").findInBackup(backup));
        assertRefused("are: Anna, Ben.", () -> choose("Cleo").findInBackup(backup));
        assertRefused("administrator cannot", () -> choose("owner").findInBackup(backup));
    }

    @Test
    void aPresentMemberKeepsTheName() {
        var lake = List.of(OWNER, ANNA.withName("Anna B"), account(3, "Anna", 30));
        assertEquals("Anna B", PLAIN.placeInLake(ANNA, lake).name());
        assertRefused("still in the lake, as Anna B", () -> RENAMING.placeInLake(ANNA, lake));
    }

    @Test
    void anAbsentMemberNeedsAFreeName() {
        assertEquals(ANNA, PLAIN.placeInLake(ANNA, List.of(OWNER)));
        assertEquals(ANNA, PLAIN.placeInLake(ANNA, List.of(OWNER, DELETED_ANNA)));
        var lake = List.of(OWNER, DELETED_ANNA, account(3, "ANNA", 30));
        assertRefused("--as NAME", () -> PLAIN.placeInLake(ANNA, lake));
        assertEquals(ANNA.withName("Anne"), RENAMING.placeInLake(ANNA, lake));
    }

    @Test
    void theNumberOfAnotherAccountIsNeverTaken() {
        assertRefused("belongs to the account Anna", () -> PLAIN.placeInLake(ANNA, List.of(account(2, "Anna", 21))));
        var deleted = new AccountEntry(ANNA.owner(), "", 21, true, true);
        assertRefused("belongs to a deleted account", () -> PLAIN.placeInLake(ANNA, List.of(deleted)));
    }
}
