package datapunk.lake.formats.text;

import com.rtfparserkit.parser.IRtfListener;
import com.rtfparserkit.parser.RtfStreamSource;
import com.rtfparserkit.parser.standard.StandardRtfParser;
import com.rtfparserkit.rtf.Command;
import com.rtfparserkit.rtf.CommandType;
import datapunk.lake.formats.archive.UnpackGuard;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.io.function.IORunnable;

/** Some programs name a code page that does not exist, such as 0. The fonts then say which one applies. */
public final class LenientRtfParser extends StandardRtfParser {
    private static final int OUTSIDE = -1;

    /** The parser joins neighbouring pieces of text by copying all before them, so no more than these may follow each other. */
    private static final int MAX_JOINED = 32;

    private int joined;
    private int depth;
    /** The depth of the open group that has a text in two encodings. */
    private int pairDepth = OUTSIDE;

    private LenientRtfParser() {}

    /** Passes on the events of RTF up to its end or its first damage. */
    public static void read(InputStream rtf, IRtfListener listener) {
        var parser = new LenientRtfParser();
        boolean isWhole = succeeds(() -> parser.parse(new RtfStreamSource(rtf), listener));
        if (!isWhole) {
            // The parser still holds its last few events. They are lost if the damage is among them.
            succeeds(parser::processDocumentEnd);
        }
    }

    private static boolean succeeds(IORunnable step) {
        try {
            return UnpackGuard.wrapFailures(() -> {
                step.run();
                return true;
            });
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void processGroupStart() {
        depth++;
        super.processGroupStart();
    }

    @Override
    public void processGroupEnd() {
        pairDepth = depth-- == pairDepth ? OUTSIDE : pairDepth;
        super.processGroupEnd();
    }

    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean optional) {
        if (command == Command.upr) {
            // The parser replays all that such a group has, so nested ones would take quadratic time.
            if (pairDepth != OUTSIDE) {
                return;
            }
            pairDepth = depth;
        }
        try {
            super.processCommand(command, parameter, hasParameter, optional);
        } catch (IllegalArgumentException e) {
            if (command != Command.ansicpg) {
                throw e;
            }
        }
        boolean mayBeFollowed =
                command != Command.optionalcommand && command.getCommandType() != CommandType.Destination;
        if (++joined >= MAX_JOINED && mayBeFollowed) {
            joined = 0;
            super.processCommand(Command.nowidctlpar, 0, false, false); // has no effect on the text
        }
    }
}
