package datapunk.lake.acceptance.payments;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Payments page, and payments on a day and in search. */
class PaymentsPageIT extends BrowserTestCase {
    @Test
    void paymentsAreImportedFilteredOpenedAndRemoved(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            theEmptyPageLeadsToTheGuideAndTheImportFillsIt(session, folder);
            aPaymentOpensItsRecordAndItsDay(session);
            monthsAccountsAndWordsNarrowTheList(session.showOn(Screen.PHONE));
            hidingAndDeletingChangeTheTotals(session.showOn(Screen.DESKTOP));
        }
    }

    private void theEmptyPageLeadsToTheGuideAndTheImportFillsIt(BrowserSession session, Path folder)
            throws IOException {
        session.go("#/payments").awaitText("Import a statement").click();
        session.awaitText("In your online banking");
        load(SmallStatements.writeStatements(folder));

        assertThat(session.go("#/payments").byTestId("payment-count")).hasText("8 payments, 1 of them pending");
        assertThat(session.byTestId("payment").first()).containsText(Pattern.compile("Museo Civico.*12.00.*pending"));
        assertThat(session.byTestId("month-totals")).containsText("+€90,071,992,547,409.93");
        session.checkPage("payments");
    }

    private static void monthsAccountsAndWordsNarrowTheList(BrowserSession session) {
        Locator rows = session.go("#/payments").page.getByTestId("payment");
        session.awaitText("Totals by month").click();
        session.byTestId("month-totals").getByText("Mar 2024").click();
        assertThat(rows).containsText(new String[] {"=cmd|calc", "Harbour Books"});
        assertThat(rows).hasCount(2);
        session.checkPage("payments-month");

        session.byTestId("month-totals").getByText("All months").click();
        session.byTestId("payment-account").selectOption("Revolut");
        assertThat(rows).containsText(new String[] {"Museo Civico", "Café Roma"});
        session.byTestId("payment-search").fill("7,40");
        assertThat(rows).hasCount(1);
        session.byTestId("payment-search").fill("rent");
        session.awaitText("No payments match");
    }

    private static void aPaymentOpensItsRecordAndItsDay(BrowserSession session) {
        Locator row = session.go("#/payments?q=roma").byTestId("payment");
        row.press("Enter");
        assertThat(session.byTestId("entry-card")).containsText(Pattern.compile("Booked on\\s*3 April 2024"));
        session.checkPage("payment");
        session.page.keyboard().press("Escape");
        assertThat(row).isFocused();
        row.click();
        session.awaitText("Open day").click();
        assertThat(session.byTestId("entry")).containsText("7.40 · Café Roma");
        assertThat(session.go("#/day/2024-04-07").byTestId("entry")).containsText("12.00 (pending) · Museo Civico");

        assertThat(session.go("#/search?find=rolls").page.getByTestId("find"))
                .containsText(new String[] {"−€3.20", "−€3.20"});
    }

    private static void hidingAndDeletingChangeTheTotals(BrowserSession session) {
        session.go("#/payments?q=rolls").byTestId("payment").first().click();
        session.byTestId("hide-item").click();
        assertThat(session.byTestId("month-sums")).containsText("−€3.20");

        session.byTestId("payment").click();
        session.byTestId("open-delete-item").click();
        session.byTestId("confirm").click();
        session.awaitText("No payments match");
    }
}
