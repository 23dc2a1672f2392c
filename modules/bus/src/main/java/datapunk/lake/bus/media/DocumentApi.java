package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The calls of {@code media} for documents. One that is hidden or does not exist gives the fault {@code document-unknown}. */
public final class DocumentApi {
    private static final Duration SHORT = Duration.ofSeconds(60);
    private static final Duration LONG = Duration.ofMinutes(10);

    /** Lists documents, newest first. Files with the same content appear once. */
    public static final Call<ListDocuments, DocumentList> LIST = new Call<>("media.documents.list", SHORT);

    /** Returns a document with its text. */
    public static final Call<FindDocument, DocumentDetails> READ = new Call<>("media.document.read", SHORT);

    /** Returns the bytes of a document, which are not masked. */
    public static final Call<FindDocument, MediaApi.MediaFile> OPEN = new Call<>("media.document.open", LONG);

    /** Returns a page of a PDF as a JPEG; fault {@code page-unknown}. */
    public static final Call<RenderPage, MediaApi.Thumbnail> PAGE = new Call<>("media.document.render", LONG);

    /** Returns the progress of text extraction. */
    public static final Call<ReadStatus, DocumentStatus> STATUS = new Call<>("media.documents.status", SHORT);

    /** Returns the texts that are still to come. It is cheap enough for every search. */
    public static final Call<MediaApi.Account, PendingTexts> PENDING = new Call<>("media.texts.pending", SHORT);

    /** Changes the settings of text recognition; faults {@code media-tool-missing} and {@code language-unknown}. */
    public static final Call<SetOcr, DocumentStatus> SET_OCR = new Call<>("media.ocr.set", SHORT);

    /**
     * Starts to recognise all pages of a PDF or a screenshot, also while text recognition is off; faults
     * {@code media-tool-missing} and {@code ocr-unsupported}.
     */
    public static final Call<FindDocument, DocumentDetails> RECOGNISE = new Call<>("media.document.recognise", SHORT);

    private DocumentApi() {}

    /** Whether all pages of a document can be recognised, are being recognised at the user's request, or have been. */
    public enum Recognition {
        AVAILABLE,
        RUNNING,
        DONE
    }

    /** Requests the status. Counting the pages for text recognition looks up every scan and screenshot. */
    public record ReadStatus(Owner owner, boolean countsPages) implements BusMessage {}

    /** Requests at most {@code limit} documents, after the cursor of an earlier page; fault {@code cursor-malformed}. */
    public record ListDocuments(Owner owner, Filter filter, Optional<String> after, int limit) implements BusMessage {}

    /** Narrows a list. The year and the days are those in the zone, and the year 0 stands for documents without a time. */
    public record Filter(
            Optional<DocumentSummary.FileType> type,
            Optional<Integer> year,
            Optional<DocumentSummary.Source> source,
            Optional<Days> days,
            ZoneId zone) {}

    /** The days from one date to before another. */
    public record Days(LocalDate from, LocalDate to) {}

    /** A page of documents. Each map counts the documents for the values of one filter, given the other two. */
    public record DocumentList(
            List<DocumentSummary> documents,
            Optional<String> next,
            long total,
            Map<String, Long> types,
            Map<String, Long> years,
            Map<String, Long> sources)
            implements BusMessage {}

    /** Requests a document. */
    public record FindDocument(Owner owner, DocumentId id) implements BusMessage {}

    /**
     * A document in full.
     *
     * @param texts the masked text of each page, or a single text if it has no pages
     * @param copies the first 100 other files and attachments with the same content
     * @param suggestedDate a date from its first lines, unless it has that date or the user has set one
     * @param recognition empty if it has no pages that could be recognised
     */
    public record DocumentDetails(
            @JsonField(inline = true) DocumentSummary document,
            List<String> texts,
            List<DocumentSummary> copies,
            Optional<LocalDate> suggestedDate,
            Optional<Recognition> recognition)
            implements BusMessage {}

    /** Requests a page, from 1, in one of {@link MediaApi#SIZES}. An abandoned request is not rendered. */
    public record RenderPage(FindDocument document, int page, int size, BooleanSupplier abandoned)
            implements BusMessage {}

    /** Sets the switch and at most four languages; an empty list keeps them. Recognised text stays when it is off. */
    public record SetOcr(Owner owner, boolean enabled, List<String> languages) implements BusMessage {}
}
