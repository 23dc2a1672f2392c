package datapunk.lake.acceptance.documents;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.sample.PdfWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Documents page, and the viewer over search results, emails and chats. */
class DocumentsPageIT extends BrowserTestCase {
    private static final String MARKUP = "<img src=beacon onerror=window.ran=1>";
    private static final byte[] TICKET = PdfWriter.write("Night train", "Your berth is in carriage 12 on 9 May 2019.");
    private static final String MAIL = """
            From: Railway <rail@example.org>
            To: robin@example.org
            Date: 2 Apr 2019 09:00:00 +0000
            Subject: Your journey
            Content-Type: multipart/mixed; boundary=b

            --b
            Content-Type: text/plain

            Have a good trip.
            --b
            Content-Type: application/octet-stream
            Content-Disposition: attachment; filename=pass.bin

            0000
            --b
            Content-Type: application/pdf
            Content-Disposition: attachment; filename=ticket.pdf
            Content-Transfer-Encoding: base64

            %s
            --b--
            """.formatted(Base64.getMimeEncoder().encodeToString(TICKET));

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("journey.eml"), MAIL);
        Files.writeString(folder.resolve(MARKUP + ".txt"), "A letter with " + MARKUP);
        Files.write(folder.resolve("scan.pdf"), PdfWriter.write(""));
        Path chat = Files.createDirectory(folder.resolve("chat"));
        Files.writeString(
                chat.resolve("WhatsApp Chat with Ada.txt"), "13/05/2021, 09:01 - Ada: lease.pdf (file attached)\n");
        Files.write(chat.resolve("lease.pdf"), PdfWriter.write("The lease of the flat"));
        load(folder);
    }

    @Test
    void documentsAreFoundEditedAndFiltered() throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            followAResultToItsPageAndEmail(session);
            session.showOn(Screen.PHONE);
            editAndUndoWithTheKeyboard(session);
            filterTheGridAndSeeMarkupAsText(session);
        }
    }

    private static void followAResultToItsPageAndEmail(BrowserSession session) throws IOException {
        assertThat(session.go("#/search?find=berth").byTestId("found-in")).hasText("ticket.pdf · Page 2");
        session.byTestId("find").click();
        assertThat(session.page.getByAltText("Page 2")).hasJSProperty("naturalHeight", 2048);
        session.checkPage("document-viewer");
        session.page.keyboard().press("ArrowLeft");
        session.byTestId("document-viewer").getByText("Text").click();
        assertThat(session.byTestId("document-page")).hasText("Night train");
        session.byTestId("document-origin").click();
        session.byTestId("open-document").click();
        Download saved = session.page.waitForDownload(
                () -> session.byTestId("document-viewer").getByLabel("Download").click());
        assertEquals("ticket.pdf", saved.suggestedFilename());
        assertArrayEquals(TICKET, Files.readAllBytes(saved.path()));
    }

    @Test
    void aDayWithOnlyADocumentListsItAndTheViewerLeadsBack(@TempDir Path folder) throws IOException {
        String id = load(Files.writeString(folder.resolve("2022-11-25 Receipt.txt"), "One lamp"));
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/years/2022")
                    .byTestId("period-documents")
                    .getByText("Receipt")
                    .click();
            session.byTestId("document-day").click();
            assertThat(session.page.locator("h1")).hasText("1 document");
            assertEquals("#/day/2022-11-25", session.hash());
            session.checkPage("day-documents");
            session.byTestId("period-documents").getByText("Receipt").click();
            assertThat(session.byTestId("document-page")).containsText("One lamp");
        } finally {
            lake.client.undo(id);
        }
    }

    private static void editAndUndoWithTheKeyboard(BrowserSession session) {
        session.go("#/documents?source=email").byTestId("document").click();
        Locator viewer = session.byTestId("document-viewer");
        Locator suggestion = session.byTestId("use-suggested-date");
        assertThat(suggestion).containsText("2019");
        session.screenshot("document-suggestion");
        suggestion.press("Enter");
        assertThat(session.byTestId("document-facts")).containsText("May");
        assertThat(viewer.getByLabel("Edit title and date")).isFocused();
        session.page.keyboard().press("Enter");
        assertThat(session.byTestId("document-date")).hasValue("2019-05-09");
        session.page.keyboard().type(MARKUP);
        session.checkPage("document-edit");
        session.page.keyboard().press("Enter");
        assertThat(viewer.locator("h2").first()).hasText(MARKUP);
        assertThat(session.byTestId("document").locator("b")).hasText(MARKUP);
        session.screenshot("document-edited");

        session.page.keyboard().press("Control+z");
        assertThat(viewer.locator("h2")).hasText("ticket.pdf");
        session.page.keyboard().press("Control+z");
        assertThat(suggestion).isVisible();
    }

    private static void filterTheGridAndSeeMarkupAsText(BrowserSession session) {
        List<String> requests = new ArrayList<>();
        session.page.onRequest(request -> requests.add(request.url()));
        Locator tiles = session.go("#/documents").page.getByTestId("document");
        assertThat(tiles.locator("img")).hasCount(3);
        session.checkPage("documents");
        session.byTestId("documents-type").selectOption("text");
        assertThat(tiles).hasCount(1);
        tiles.click();
        assertThat(session.byTestId("document-viewer").locator("h2")).hasText(MARKUP + ".txt");
        assertThat(session.byTestId("document-page")).containsText(MARKUP);
        assertEquals(0, session.number("() => window.ran ?? 0"));
        assertEquals(
                List.of(),
                requests.stream().filter(url -> url.contains("beacon")).toList());
        session.byTestId("hide-item").click();
        session.awaitText("No documents match");
        assertEquals("#/documents?type=text", session.hash());

        session.go("#/documents?source=chat").byTestId("document").click();
        session.byTestId("document-origin").click();
        session.byTestId("open-document").click();
        assertThat(session.page.getByAltText("Page 1")).isVisible();
        session.page.keyboard().press("Escape");
        session.awaitTrue("() => !location.hash.includes('document=')");
        assertThat(session.byTestId("open-document")).isFocused();

        session.go("#/documents").awaitText("scan.pdf").click();
        session.checkPage("document-scan");
        session.awaitText("Open Settings").click();
        assertThat(session.byTestId("ocr")).isInViewport();

        session.go("#/documents").awaitText("scan.pdf").click();
        session.awaitText("Recognise now").press("Enter");
        session.awaitText("This document contains no text");
        assertThat(session.page.getByLabel("Recognise the text of all pages")).hasCount(0);
    }
}
