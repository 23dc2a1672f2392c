package datapunk.lake.formats;

import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.archive.UnpackGuard;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Tells an office document, a program or a Wallet pass from an archive of files. All of them are zips. */
public final class ZippedDocument {
    /** How far a zip is read ahead, which is as far as for a workbook. */
    private static final int MAX_BYTES = 20_000_000;
    /** Names that an ordinary archive may have too, so that a later entry decides. */
    private static final Pattern POSSIBLE_PART = Pattern.compile("(word|ppt|xl|OEBPS|EPUB|Configurations2|Thumbnails)/"
            + "|Pictures/($|\\p{XDigit}{20})|(content|meta|settings|styles)\\.xml|manifest\\.rdf|layout-cache");

    private static final Pattern CERTAIN_PART = Pattern.compile(
            "\\[Content_Types]\\.xml|mimetype|META-INF/(manifest|container)\\.xml"
                    + "|(.*/)?_rels/.*\\.rels|docProps/\\w+\\.xml|customXml/item.*|word/document\\.xml|ppt/presentation\\.xml|xl/workbook\\.xml");
    private static final Pattern TEXT_PART = Pattern.compile(
            "(word|xl|xl/worksheets|ppt/(slides|notesSlides|comments))/[^/]+\\.xml|(content|styles)\\.xml|.*\\.x?html");
    private static final Pattern TEXT = Pattern.compile(">\\s*+[^<]");

    private static final Pattern PASS_PART = Pattern.compile(
            "(pass|manifest|personalization)\\.json|signature|[^/]+\\.lproj/.*"
                    + "|(icon|logo|strip|background|thumbnail|footer|artwork|secondaryLogo|personalizationLogo)(@\\dx)?\\.png");

    private static final Pattern PASS_NAME = Pattern.compile("(?i)\\.pkpass(es)?$");

    /** How much is unpacked to find a part. */
    private static final ArchiveLimits SEARCH_LIMITS = new ArchiveLimits(1, 1, 256 << 20, 1000, 100_000_000);

    private record Part(String name, long size, ContentHead head) {}

    private ZippedDocument() {}

    /** Whether a content is such a zip, in whatever order it has its parts. */
    public static boolean matches(ContentHead head) {
        return UnreadContent.startsWithOfficePart(head)
                || (startsWithPossiblePart(head)
                        && findPart(
                                        head,
                                        part -> isCertain(part)
                                                || !POSSIBLE_PART
                                                        .matcher(part.name())
                                                        .lookingAt())
                                .filter(ZippedDocument::isCertain)
                                .isPresent());
    }

    /** Whether it is read as one file. If an earlier version stored its parts, and one with text was removed, it stays in parts. */
    static boolean isReadWhole(String path, long size, ContentHead head, ContentVisitor visitor) {
        Predicate<Part> isRemoved =
                part -> hasText(part) && visitor.isRemovedDocument(part.name(), part.size(), part.head());
        if (isPass(path, head)) {
            return findPart(
                            head,
                            part -> part.name().equals("pass.json")
                                    && visitor.isRemovedDocument(part.name(), part.size(), part.head()))
                    .isEmpty();
        }
        return UnreadContent.startsWithOfficePart(head)
                || (matches(head)
                        && (visitor.isRemovedDocument(path, size, head)
                                || findPart(head, isRemoved).isEmpty()));
    }

    /** Whether a content is a Wallet pass or a bundle: by its name, or because it has {@code pass.json} and only the parts of a pass. */
    public static boolean isPass(String path, ContentHead head) {
        if (!head.latin1(2).equals("PK")) {
            return false;
        }
        return PASS_NAME.matcher(path).find()
                || (PASS_PART.matcher(UnreadContent.readEntryName(head, 0)).matches()
                        && findPart(head, part -> part.name().equals("pass.json"))
                                .isPresent()
                        && findPart(
                                        head,
                                        part -> !PASS_PART.matcher(part.name()).matches())
                                .isEmpty());
    }

    private static boolean startsWithPossiblePart(ContentHead head) {
        return head.latin1(2).equals("PK")
                && POSSIBLE_PART.matcher(UnreadContent.readEntryName(head, 0)).lookingAt();
    }

    private static boolean isCertain(Part part) {
        return CERTAIN_PART.matcher(part.name()).matches();
    }

    /** Parts without text are the same in many documents. */
    private static boolean hasText(Part part) {
        return TEXT_PART.matcher(part.name()).matches()
                && (part.size() > ContentHead.LENGTH
                        || TEXT.matcher(part.head().text()).find());
    }

    private static Optional<Part> findPart(ContentHead head, Predicate<Part> wanted) {
        byte[] bytes = head.upTo(MAX_BYTES);
        var guard = new UnpackGuard(SEARCH_LIMITS, bytes.length);
        try (var zip = new ZipInputStream(new ByteArrayInputStream(bytes), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                InputStream content = guard.watch(zip);
                byte[] start = content.readNBytes(ContentHead.LENGTH);
                long size = start.length + content.transferTo(OutputStream.nullOutputStream());
                var part = new Part(entry.getName(), size, new ContentHead(start));
                if (!entry.isDirectory() && wanted.test(part)) {
                    return Optional.of(part);
                }
            }
        } catch (IOException | IllegalArgumentException _) {
            // It is longer than what was read ahead, or damaged, which is reported when it is read.
        }
        return Optional.empty();
    }
}
