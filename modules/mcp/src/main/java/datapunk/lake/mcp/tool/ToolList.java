package datapunk.lake.mcp.tool;

import datapunk.lake.bus.search.AnswersApi.SubjectSummary;
import java.util.List;

/** Lists the lake's tools. All of them only read, and none contacts another server. */
public final class ToolList {
    private ToolList() {}

    /** Creates the tools, of which {@code answer_question} describes these subjects. */
    public static List<Tool> create(List<SubjectSummary> subjects) {
        return List.of(
                SearchTools.SEARCH,
                SearchTools.RECORD,
                AnswerTool.create(subjects),
                DayTool.TOOL,
                PeopleTools.PEOPLE,
                PeopleTools.PERSON,
                PlaceTools.PLACES,
                PlaceTools.VISITS,
                PlaceTools.TRIPS,
                MeasurementsTool.TOOL,
                WorkoutsTool.TOOL,
                ListeningTool.TOOL,
                StatisticsTool.TOOL);
    }
}
