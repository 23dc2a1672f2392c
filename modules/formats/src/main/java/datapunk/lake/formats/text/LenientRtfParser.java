package datapunk.lake.formats.text;

import com.rtfparserkit.parser.standard.StandardRtfParser;
import com.rtfparserkit.rtf.Command;

/** Some programs name a code page that does not exist, such as 0. The fonts then say which one applies. */
public final class LenientRtfParser extends StandardRtfParser {
    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean optional) {
        try {
            super.processCommand(command, parameter, hasParameter, optional);
        } catch (IllegalArgumentException e) {
            if (command != Command.ansicpg) {
                throw e;
            }
        }
    }
}
