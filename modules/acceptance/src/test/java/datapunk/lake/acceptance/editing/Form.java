package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import datapunk.lake.acceptance.support.BrowserSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A form of the web interface.
 *
 * @param clicks the selectors that open it
 * @param field its selector within the form
 * @param inputs the first is sent while the network is cut; a second conflicts with a save from elsewhere
 * @param otherValues are saved elsewhere: the last without the page seeing it, an earlier one before the page opens
 * @param filledFirst the texts of other required fields, by selector
 */
record Form(
        String hash,
        List<String> clicks,
        String field,
        List<String> inputs,
        List<String> otherValues,
        Consumer<String> saveElsewhere,
        Map<String, String> filledFirst) {
    static final String FIELD = "textarea, input:not([type=range]), select";
    private static final Pattern API = Pattern.compile("/api/");

    static Form of(
            String hash,
            List<String> clicks,
            String field,
            List<String> inputs,
            List<String> otherValues,
            Consumer<String> saveElsewhere) {
        return new Form(hash, clicks, field, inputs, otherValues, saveElsewhere, Map.of());
    }

    static Form ofText(String hash, List<String> clicks, Consumer<String> saveElsewhere) {
        return of(hash, clicks, FIELD, List.of("Lost", "Mine"), List.of("Seen", "Theirs"), saveElsewhere);
    }

    static Form ofNew(String hash, List<String> clicks, String field, String input) {
        return of(hash, clicks, field, List.of(input), List.of(), _ -> {});
    }

    Form at(String selector) {
        return new Form(hash, clicks, selector, inputs, otherValues, saveElsewhere, filledFirst);
    }

    Form filling(Map<String, String> texts) {
        return new Form(hash, clicks, field, inputs, otherValues, saveElsewhere, texts);
    }

    /** Stores the value that the page shows first. */
    void seed() {
        if (otherValues.size() > 1) {
            saveElsewhere.accept(otherValues.getFirst());
        }
    }

    /** Cuts the network during a save, and then saves again, over a conflict if there can be one. */
    void check(BrowserSession session) {
        Page page = session.go(hash).page;
        clicks.forEach(selector -> page.locator(selector).first().click());
        Locator input = page.locator("form:not([role=search]):visible, [data-testid=actions]")
                .locator(field)
                .first();
        filledFirst.forEach((selector, text) -> page.locator(selector).fill(text));
        String typed = type(input, inputs.getFirst());
        Locator submitter = findSubmitter(input);
        assertThat(submitter).isEnabled();
        List<Integer> statuses = new ArrayList<>();
        page.route(API, route -> {
            if (!route.request().method().equals("GET")) {
                statuses.add(route.fetch().status() / 100);
            }
            route.abort();
        });
        submitter.press("Enter");
        assertThat(page.locator("form [role=alert]").getByText("Not saved. Cannot reach"))
                .isVisible();
        assertThat(input).hasValue(typed);
        assertEquals(List.of(2), statuses, hash);
        page.unroute(API);

        if (otherValues.isEmpty()) {
            awaitSaved(page, () -> submitter.press("Enter"));
            return;
        }
        type(input, inputs.getLast());
        saveElsewhere.accept(otherValues.getLast());
        submitter.press("Enter");
        Locator conflict = session.byTestId("conflict");
        assertThat(conflict.locator("dd").first()).containsText(otherValues.getLast());
        assertThat(conflict.locator("dd").last()).containsText(inputs.getLast().replaceFirst("^(\\d{4})-.*", "$1"));
        assertThat(conflict).isFocused();
        assertTrue(conflict.boundingBox().width < page.viewportSize().width, hash);
        awaitSaved(page, () -> conflict.getByText("Replace with mine").press("Enter"));
    }

    private static String type(Locator input, String text) {
        if ((Boolean) input.evaluate("field => field instanceof HTMLSelectElement")) {
            input.selectOption(new SelectOption().setLabel(text));
        } else {
            input.fill(text);
        }
        return input.inputValue();
    }

    /** A form without a button is sent from its field. */
    private static Locator findSubmitter(Locator input) {
        Locator buttons = input.locator("xpath=ancestor::div[@role='dialog']|ancestor::form")
                .first()
                .locator("button:not([type=button]):not([role])");
        return buttons.count() == 0 ? input : buttons.first();
    }

    private static void awaitSaved(Page page, Runnable save) {
        var response = page.waitForResponse(sent -> !sent.request().method().equals("GET"), save);
        assertTrue(response.ok(), response::text);
        page.waitForFunction("() => !Object.keys(localStorage).some(key => key.startsWith('lake-draft'))");
    }
}
