package datapunk.lake.acceptance.spending;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.SelectOption;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.JapanTrip;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spending and bookings on Trip, Place, Year and Today, and the form that corrects a payment. */
class SpendingPagesIT extends BrowserTestCase {
    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        JapanTrip.load(lake, folder);
    }

    private static void aTripHasItsBookingsAndSpendingAndAPaymentCanLeaveIt(BrowserSession session) {
        Locator spending = session.go("#/trip/2024-04-10").byTestId("period-spending");
        assertThat(session.byTestId("booking")).containsText(Pattern.compile("LEJ.*HND.*€900.00.*06:15 · QX7T2M"));
        assertThat(spending)
                .containsText(Pattern.compile(
                        "€337.50 \\+ \\D*¥650.*2 payments of these days have no place", Pattern.DOTALL));
        spending.scrollIntoViewIfNeeded();
        session.checkPage("trip-spending");

        spending.getByText("TEA HOUSE").click();
        Locator links = session.byTestId("payment-links");
        assertThat(links).containsText(Pattern.compile("After refunds\\s*€30.00.*Kyoto"));
        session.checkPage("payment-links");
        links.getByText("Correct").click();
        links.getByLabel("Place").selectOption(new SelectOption().setLabel("No place"));
        session.checkPage("payment-correction");
        links.getByText("Save").click();
        assertThat(links).containsText("You have corrected this payment.");
        session.page.keyboard().press("Escape");
        assertThat(spending).containsText("€307.50");
        session.awaitText("Undo").click();
        assertThat(spending).containsText("€337.50");
    }

    @Test
    void spendingIsShownWhereItHappened() {
        try (BrowserSession session = open(Screen.PHONE)) {
            aPlaceHasItsPaymentsAYearItsTotalAndTodayTheNextBooking(session);
            aTripHasItsBookingsAndSpendingAndAPaymentCanLeaveIt(session.showOn(Screen.DESKTOP));
        }
    }

    private static void aPlaceHasItsPaymentsAYearItsTotalAndTodayTheNextBooking(BrowserSession session) {
        session.go("#/payments?q=corner").byTestId("payment").first().click();
        session.byTestId("payment-links").getByText("Corner Market").click();
        assertThat(session.byTestId("period-spending")).containsText("€50.00");
        session.byTestId("period-spending").scrollIntoViewIfNeeded();
        session.checkPage("place-payments");
        assertThat(session.go("#/years/2024").byTestId("period-spending")).containsText("€2,217.40");
        session.byTestId("period-spending").scrollIntoViewIfNeeded();
        session.checkPage("year-spending");
        assertThat(session.go("#/today").byTestId("booking"))
                .containsText(Pattern.compile("Fidelio.*7 Feb 2026, 19:30"));
        session.checkPage("next-booking");
    }
}
