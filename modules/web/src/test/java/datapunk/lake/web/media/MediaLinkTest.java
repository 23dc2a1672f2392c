package datapunk.lake.web.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MediaLinkTest {
    private static final Body KEY = Body.wrap(new byte[32]);
    private static final ItemId ITEM = new ItemId(5, new UUID(1, 2));
    private static final MediaLink LINK =
            new MediaLink(new Owner(7), Instant.ofEpochSecond(99), Optional.of("ab".repeat(32)));

    @Test
    void aLinkOpensOnlyUnchangedWithItsKeyAndForItsItem() {
        String token = LINK.seal(KEY, ITEM);
        assertEquals(Optional.of(new Owner(7)), MediaLink.ownerOf(token));
        assertEquals(Optional.of(LINK), MediaLink.open(token, KEY, ITEM));
        assertEquals(Optional.empty(), MediaLink.open(token, KEY, new ItemId(5, new UUID(1, 3))));
        assertEquals(
                Optional.empty(),
                MediaLink.open(token, Body.wrap("k".repeat(32).getBytes(StandardCharsets.UTF_8)), ITEM));
        for (int i = 0; i < token.length(); i++) {
            String changed = token.substring(0, i) + (token.charAt(i) == 'A' ? 'B' : 'A') + token.substring(i + 1);
            for (String wrong : List.of(changed, token.substring(0, i))) {
                assertEquals(Optional.empty(), MediaLink.ownerOf(wrong).flatMap(_ -> MediaLink.open(wrong, KEY, ITEM)));
            }
        }
    }

    @Test
    void aLinkThatHasExpiredIsRefused() {
        assertTrue(LINK.isValidAt(Instant.ofEpochSecond(98)));
        assertFalse(LINK.isValidAt(Instant.ofEpochSecond(99)));
    }

    @Test
    void aFileNameStaysTextInItsHeader() {
        assertEquals(
                "attachment; filename=\"a___Set-Cookie_ _.jpg\"; filename*=UTF-8''a%22__Set-Cookie%3A%20%C3%A4.jpg",
                FileSender.disposition(false, "a\"\r\nSet-Cookie: ä.jpg"));
    }
}
