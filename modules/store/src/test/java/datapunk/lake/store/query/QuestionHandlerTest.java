package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuestionHandlerTest {
    @Test
    void everyQuestionHasAClassThatAnswersIt() {
        Set<Class<?>> questions = Stream.of(
                        Question.class, VitalQuestions.class, EntryQuestions.class, GalleryQuestions.class)
                .flatMap(all -> Arrays.stream(all.getDeclaredClasses()))
                .filter(Class::isRecord)
                .collect(Collectors.toSet());
        assertEquals(questions, QuestionHandler.ANSWERS.keySet());
    }
}
