package datapunk.lake.media.document;

import com.rtfparserkit.parser.RtfListenerAdaptor;
import com.rtfparserkit.rtf.Command;
import com.rtfparserkit.rtf.CommandType;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.text.LenientRtfParser;
import datapunk.lake.formats.text.RichTextWithoutPictures;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * Reads RTF. RTF Parser Kit decodes the characters, and this class decides which of them are shown. RTF nests groups in
 * braces, and a <em>destination</em> says what its group holds: {@code {\footer Page 1}} is text, but {@code {\fonttbl
 * Arial}} is not. Unknown destinations begin with {@code \*} and are skipped.
 */
final class RichTextExtractor extends RtfListenerAdaptor {
    private static final int MAX_DEPTH = 1000;

    /** The destinations whose text continues the line. Those that begin with m are the parts of a formula. */
    private static final Pattern INLINE = Pattern.compile("rtf|field|fldrslt|object|result|shp(grp|inst)?|do|upr|ud"
            + "|listtext|pntext|nesttableprops|m(?!ailmerge|mathPict)\\w*+(?<!Pr)");

    /** The destinations whose text stands apart: headers, footers, notes and text boxes. */
    private static final Pattern APART = Pattern.compile("(header|footer)[flr]?|footnote|annotation|shptxt|dptxbxtext");

    private final PageCollector pages;
    private final Deque<Group> outer = new ArrayDeque<>();
    private Group group = new Group();
    private boolean isAtGroupStart;
    private boolean isComplete;

    /** What applies from a command to the end of its group. */
    private static final class Group {
        private boolean isSkipped;
        private boolean isDeleted;
        private boolean isInTable;
        private boolean isApart;

        private Group createInner() {
            var inner = new Group();
            inner.isSkipped = isSkipped;
            inner.isDeleted = isDeleted;
            inner.isInTable = isInTable;
            return inner;
        }
    }

    private RichTextExtractor(PageCollector pages) {
        this.pages = pages;
    }

    /** Reads a file up to its end, or up to the first damage. */
    static Extraction extract(Path file, int limit) throws IOException {
        var extractor = new RichTextExtractor(new PageCollector(limit));

        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            // The parser reports a text only at the next brace, which a truncated file does not have.
            var closed = new SequenceInputStream(
                    new RichTextWithoutPictures(in), new ByteArrayInputStream(new byte[] {'{', '}'}));
            LenientRtfParser.read(closed, extractor);
        }
        Extraction read = extractor.pages.cutIf(!extractor.isComplete).finish(FileType.WORD, null);
        return extractor.isComplete || read.state() != TextState.EMPTY
                ? read
                : Extraction.withoutText(TextState.DAMAGED);
    }

    @Override
    public void processGroupStart() {
        if (outer.size() >= MAX_DEPTH) {
            throw new IllegalStateException("The groups are nested too deeply.");
        }
        outer.push(group);
        group = group.createInner();
        isAtGroupStart = true;
    }

    @Override
    public void processGroupEnd() {
        if (group.isApart) {
            endParagraph();
        }
        group = outer.isEmpty() ? group : outer.pop();
        isAtGroupStart = false;
        isComplete |= outer.isEmpty();
    }

    @Override
    public void processString(String text) {
        isAtGroupStart &= text.isBlank();
        // Some programs close the outermost group too early, so text after it counts as well.
        if (!group.isSkipped && !group.isDeleted) {
            pages.add(text);
        }
    }

    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean optional) {
        // Within a group, old versions of OpenOffice also mark some formatting as optional.
        boolean isUnknown = isAtGroupStart && (optional || command == Command.optionalcommand);
        isAtGroupStart = false;
        if (isUnknown || command.getCommandType() == CommandType.Destination) {
            enterDestination(command.getCommandName());
        }
        switch (command) {
            case deleted -> group.isDeleted = !hasParameter || parameter != 0;
            case plain -> group.isDeleted = false;
            case intbl -> group.isInTable = true;
            case pard -> group.isInTable = false;
            case par, line -> endParagraph();
            case row, nestrow, sect, page, column -> processString("\n");
            case tab, cell, nestcell -> processString("\t");
            case nonbreakingspace -> processString(" ");
            case nonbreakinghyphen -> processString("-");
            default -> {}
        }
    }

    private void enterDestination(String name) {
        if (APART.matcher(name).matches()) {
            group.isApart = true;
            endParagraph();
        } else if (!INLINE.matcher(name).matches()) {
            group.isSkipped = true;
        }
    }

    /** The cells of a row stay on one line, so that a password is masked after its label. */
    private void endParagraph() {
        processString(group.isInTable ? "\t" : "\n");
    }
}
