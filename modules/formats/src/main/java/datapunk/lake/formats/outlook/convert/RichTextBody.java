package datapunk.lake.formats.outlook.convert;

import com.rtfparserkit.parser.RtfListenerAdaptor;
import com.rtfparserkit.rtf.Command;
import com.rtfparserkit.rtf.CommandType;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.mail.CompressedRtf;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.text.LenientRtfParser;
import datapunk.lake.formats.text.RichTextWithoutPictures;
import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Gets the text out of Outlook's RTF. If the email came as HTML, the RTF wraps that HTML (MS-OXRTFEX): the tags are in
 * groups named {@code htmltag}, and what was added for RTF stands between {@code htmlrtf} and {@code htmlrtf0}. So
 * {@code {\*\htmltag <b>}\htmlrtf \b\htmlrtf0 Hello} is {@code <b>Hello}.
 */
final class RichTextBody extends RtfListenerAdaptor {
    private static final int MAX_DEPTH = 1000;
    private static final Set<Command> SHOWN =
            Set.of(Command.rtf, Command.field, Command.fldrslt, Command.listtext, Command.pntext);

    /** What applies from a command to the end of its group. */
    private record Group(boolean isSkipped, boolean isOnlyForRtf) {}

    private final StringBuilder text = new StringBuilder();
    private final Deque<Group> outer = new ArrayDeque<>();
    private Group group = new Group(false, false);
    private boolean isAtGroupStart;
    private boolean isHtml;

    private RichTextBody() {}

    /** Reads compressed RTF up to its end, or up to the first damage. */
    static ItemBody read(Bytes compressed, ItemBudget budget) {
        byte[] rtf = CompressedRtf.expand(compressed.toArray(), budget);
        budget.check();
        var body = new RichTextBody();
        LenientRtfParser.read(new RichTextWithoutPictures(new ByteArrayInputStream(rtf)), body);
        String text = body.text.toString().replace("\0", "").strip();
        return body.isHtml ? new ItemBody("", text) : new ItemBody(text, "");
    }

    @Override
    public void processGroupStart() {
        if (outer.size() < MAX_DEPTH) {
            outer.push(group);
        }
        isAtGroupStart = true;
    }

    @Override
    public void processGroupEnd() {
        group = outer.isEmpty() ? group : outer.pop();
        isAtGroupStart = false;
    }

    @Override
    public void processString(String piece) {
        isAtGroupStart = false;
        if (!group.isSkipped() && !group.isOnlyForRtf()) {
            text.append(piece);
        }
    }

    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean optional) {
        boolean isDestination = command.getCommandType() == CommandType.Destination
                || (isAtGroupStart && (optional || command == Command.optionalcommand));
        isAtGroupStart = false;
        if (command == Command.htmltag && isHtml) {
            group = new Group(false, false);
        } else if (isDestination && !SHOWN.contains(command)) {
            group = new Group(true, group.isOnlyForRtf());
        }
        switch (command) {
            case fromhtml -> isHtml = true;
            case htmlrtf -> group = new Group(group.isSkipped(), !hasParameter || parameter != 0);
            case par, line, row -> processString("\r\n");
            case tab, cell -> processString("\t");
            case nonbreakingspace -> processString("\u00a0");
            case nonbreakinghyphen -> processString("-");
            default -> {}
        }
    }
}
