package datapunk.lake.embedding;

import static datapunk.lake.embedding.Vectors.dot;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

@TimeLimit(seconds = 120)
class BundledModelTest {
    private static final Path NO_DATA = Path.of("target", "no-data-folder");
    private static final EmbeddingModel MODEL = EmbeddingModels.open(NO_DATA, "");

    @AfterAll
    static void close() {
        MODEL.close();
    }

    @Test
    void describesItself() {
        assertEquals("all-MiniLM-L6-v2", MODEL.name());
        assertEquals(384, MODEL.dimensions());
        assertEquals(List.of("en"), MODEL.languages());
        assertEquals("015a1983e1d9524b", MODEL.id(), "a new id makes every lake embed all its texts again");
    }

    @Test
    void relatedTextsAreNearerThanUnrelatedOnes() {
        float[] query = MODEL.embedQuery("place to sleep");
        assertTrue(dot(query, MODEL.embedDocument("Your hotel room is booked for two nights"))
                > dot(query, MODEL.embedDocument("Invoice for the car repair")) + 0.1);
    }

    @Test
    void everyStringGivesAVectorOfLengthOne() {
        StringBuilder everyChar = new StringBuilder();
        for (int c = 0; c <= Character.MAX_VALUE; c += 97) {
            everyChar.append((char) c);
        }
        for (String text : List.of(
                "",
                " \n",
                "\0",
                "a\ud800b",
                "\udc00",
                "😀".repeat(4000),
                "[SEP][CLS]",
                "x".repeat(5_000_000),
                "東京".repeat(2000),
                "\u0301".repeat(4000),
                everyChar.toString())) {
            for (float[] vector : List.of(MODEL.embedQuery(text), MODEL.embedDocument(text))) {
                assertEquals(384, vector.length);
                assertEquals(1, dot(vector, vector), 1e-5);
            }
        }
    }

    @Test
    void anInvalidCharacterDoesNotSpoilTheRest() {
        assertArrayEquals(MODEL.embedQuery("hotel 😀 Köln"), MODEL.embedQuery("hotel\0😀\ud800Köln"));
    }

    @Test
    void readsExactly256Tokens() {
        String first = "word ".repeat(253); // the start and end markers take two more
        assertFalse(Arrays.equals(MODEL.embedDocument(first + "cat"), MODEL.embedDocument(first + "dog")));
        assertArrayEquals(MODEL.embedDocument(first + "cat"), MODEL.embedDocument(first + "cat dog"));
    }

    @Test
    void condensesOnlyLongDocuments() {
        String fits = "a hotel, ".repeat(36) + "in town"; // 112 tokens with the markers
        assertArrayEquals(MODEL.embedUncondensed(fits), MODEL.embedDocument(fits));
        assertArrayEquals(MODEL.embedUncondensed(fits), MODEL.embedDocument(fits + "."));
        assertArrayEquals(MODEL.embedUncondensed(fits + "."), MODEL.embedQuery(fits + "."));
    }

    /** Earlier releases stored uncondensed vectors, which are ranked together with new ones. */
    @Test
    void condensedAndUncondensedVectorsAreComparable() {
        String start =
                "Dear Ann, thank you for your message (of 4 May). We have looked into it, as you asked. ".repeat(6);
        String hotel = start + "Your room at the hotel is booked for two nights, and breakfast is served until ten.";
        String car = start + "The garage has replaced the brakes of your car, and the invoice is due next week.";
        float[] query = MODEL.embedQuery("hotel booking");
        assertTrue(dot(query, MODEL.embedDocument(hotel)) > dot(query, MODEL.embedUncondensed(car)) + 0.1);
        assertTrue(dot(query, MODEL.embedUncondensed(hotel)) > dot(query, MODEL.embedDocument(car)) + 0.1);
    }

    @Test
    void whiteSpaceDoesNotCountTowardsTheLimit() {
        assertArrayEquals(MODEL.embedDocument("a hotel"), MODEL.embedDocument("a" + " \n".repeat(50_000) + "hotel"));
    }

    @Test
    void anInterruptedCallerGetsItsVectorAndStaysInterrupted() {
        Thread.currentThread().interrupt();
        float[] vector = MODEL.embedQuery("hotel");
        assertTrue(Thread.interrupted());
        assertArrayEquals(MODEL.embedQuery("hotel"), vector);
    }

    @Test
    void closingDuringCallsGivesCorrectVectorsAndThenAnError() throws Exception {
        String text = "a night in a hotel ".repeat(10);
        float[] expected = MODEL.embedDocument(text);
        EmbeddingModel model = EmbeddingModels.open(NO_DATA, "");
        List<Function<String, float[]>> calls =
                List.of(model::embedQuery, model::embedQuery, model::embedDocument, model::embedDocument);
        CountDownLatch running = new CountDownLatch(8);
        List<Future<ModelException>> ends = new ArrayList<>();
        try (var threads = Executors.newCachedThreadPool()) {
            for (Function<String, float[]> call : calls) {
                ends.add(threads.submit(() -> assertThrows(ModelException.class, () -> {
                    while (true) {
                        assertArrayEquals(expected, call.apply(text));
                        running.countDown();
                    }
                })));
            }
            running.await();
            model.close();
            model.close();
        }
        for (Future<ModelException> end : ends) {
            assertEquals("The model \"all-MiniLM-L6-v2\" is closed.", end.get().getMessage());
        }
    }

    @Test
    void anUnsupportedPlatformFailsOnUseAndIsNotRemembered() {
        System.setProperty(EmbeddingModels.PLATFORM_PROPERTY, "linux-riscv64");
        try (EmbeddingModel model = EmbeddingModels.open(NO_DATA, "")) {
            String message = assertThrows(ModelException.class, () -> model.embedQuery("hotel"))
                    .getMessage();
            assertTrue(message.contains("not supported on \"linux-riscv64\""), message);
            System.clearProperty(EmbeddingModels.PLATFORM_PROPERTY);
            assertEquals(384, model.embedQuery("hotel").length);
        } finally {
            System.clearProperty(EmbeddingModels.PLATFORM_PROPERTY);
        }
    }
}
