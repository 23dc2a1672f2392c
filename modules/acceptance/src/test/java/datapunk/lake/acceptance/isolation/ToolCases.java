package datapunk.lake.acceptance.isolation;

import datapunk.lake.acceptance.isolation.Case.Read;
import java.util.Map;
import java.util.TreeMap;

/** The cases of {@code POST /mcp}. */
final class ToolCases {
    /** A tool, its arguments and its marker on each line. */
    private static final String CALLS = """
            search | {'query':'ramen'} | {word}
            search | {'query':'whose soup is ready'} | 'text':'The soup of {word} is ready.'
            get_record | {'id':'{result}'} | The soup of {word}
            answer_question | {'operation':'rank','subject':'visits','by':'place'} | {word}
            get_day | {'date':'2019-04-02'} | {word}
            list_people | {} | {word}
            get_person | {'id':'{person}'} | {word}
            list_places | {} | {word}
            get_visits | {'place_id':'{place}'} | {word}
            list_trips | {} | {awayTown}
            get_measurements | {'kind':'steps','from':'2015-01-01','to':'2019-12-31'} | {year}-05-05
            list_workouts | {} | :{steps}
            get_listening | {} | {word}
            get_statistics | {} | {awayCountry}
            """;

    /** The case of each tool, by its name. */
    static final Map<String, Read> ALL = new TreeMap<>();

    static {
        CALLS.lines()
                .map(line -> line.split(" \\| ", 3))
                .forEach(call -> ALL.put(call[0], new Read(call(call[0], call[1]), call[2])));
    }

    private ToolCases() {}

    static Request call(String tool, String arguments) {
        return message("tools/call", "{'name':'" + tool + "','arguments':" + arguments + "}");
    }

    static Request message(String method, String parameters) {
        return Request.of(
                "POST /mcp", "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + parameters + "}");
    }
}
