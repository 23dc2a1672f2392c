package datapunk.lake.mcp.ask;

import datapunk.lake.model.Owner;
import java.time.ZoneId;
import java.util.List;

/**
 * A question to the language model.
 *
 * @param history the earlier turns, oldest first, which only the client keeps
 */
public record AskRequest(Owner owner, String question, List<Turn> history, ZoneId zone) {
    /** An earlier question and its reply. */
    public record Turn(String question, String reply) {}
}
