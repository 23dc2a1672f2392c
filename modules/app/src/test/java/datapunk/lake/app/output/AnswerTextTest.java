package datapunk.lake.app.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The wording of answers on the command line. Each case has a question, the other fields of its answer, and a part of the text. */
class AnswerTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'operation':'smallest','subject':'health','kind':'weight' | 'value':69.25,'unit':'kg','date':'2019-04-05' | The minimum was 69.25 kg, on 2019-04-05.
            'operation':'smallest','subject':'searches','by':'month' | 'value':0,'unit':'count','name':'2019-03' | 2019-03 has the least, with 0 searches.
            'operation':'largest','subject':'workouts','measure':'elevation' | 'value':1200,'unit':'m','date':'2019-04-05' | 1,200 m
            'operation':'largest','subject':'steps' | 'value':9,'unit':'count','date':'2019-04-05','ties':2 | It is tied with 2 others.
            'operation':'next','subject':'events' | 'date':'2031-04-05','evidence':[{'date':'2031-04-05','name':'Dentist'}] | The next time is on 2031-04-05 (Dentist).
            'operation':'count','subject':'watches','kind':'episode' | 'value':13,'unit':'count' | The total is 13 episodes.
            'operation':'count','subject':'workouts','min':10000.01,'bounded':'distance' | 'value':1,'unit':'count' | over 10 km
            'operation':'count','subject':'sleep','max':21599.99,'bounded':'duration' | 'value':1,'unit':'day' | under 6 h 0 min
            'operation':'count','subject':'steps','min':12001,'bounded':'count' | 'value':1,'unit':'day' | at least 12,001 steps a day
            'operation':'count','subject':'workouts','without':true | 'value':23,'unit':'day' | 23 days without a matching record.
            'operation':'compare','subject':'workouts','sides':[{},{'subject':'photos'}] | 'rows':[{'name':'workouts','value':1},{'name':'photos','value':2}] | 2 photos
            'operation':'compare','subject':'moves','sides':[{'mode':'bus'},{'mode':'car'}] | 'unit':'m','rows':[{'name':'bus','value':5},{'name':'car','value':5}] | There is a tie between bus and car.
            'operation':'compare','subject':'moves','sides':[{'mode':'bus'},{'mode':'car'}] | 'unit':'m' | sides: mode: bus vs mode: car
            'operation':'at','subject':'visits' | 'rows':[{'name':'Berlin','town':'Berlin','date':'2023-10-31','start':'2023-10-31T12:00:00Z','from_photos':true}] | You were in Berlin.
            'operation':'total','subject':'steps','related':{'subject':'trips','place':'Japan','place_id':'JP'},'relation':'during' | 'value':9 | related: (subject: trips, place: Japan) · relation: during
            'operation':'total','subject':'steps' | 'anchor':{'name':'Tokyo','date':'2019-04-01','last_date':'2019-04-09','count':1} | It refers to Tokyo, 2019-04-01 to 2019-04-09.
            'operation':'total','subject':'steps' | 'anchor':{'name':'Run','date':'2019-04-01','last_date':'2019-04-01','count':2} | It refers to 2 records (Run), 2019-04-01.
            'operation':'count','subject':'days' | 'value':3,'unit':'day','from_photos':2 | It includes 2 days known only from photos.
            'operation':'list','subject':'homes' | 'rows':[{'name':'Leipzig','date':'2010-01-01','start':'2009-12-31T23:00:00Z','end':'2013-12-31T23:00:00Z','zone':'Europe/Berlin'}] | 2010-01-01 to 2013-12-31
            'operation':'total','subject':'spending' | 'unit':'money','amounts':[{'currency':'EUR','amount':'0.30'},{'currency':'JPY','amount':'500'}] | The total is 0.30 EUR and 500 JPY.
            'operation':'total','subject':'spending' | 'sources':['payments'],'payments_without_place':2 | It leaves out 2 payments without a place.
            'operation':'total','subject':'purchases' | 'sources':['bookings','texts'] | It is based on bookings, the totals in emails and documents.
            'operation':'rank','subject':'spending' | 'unit':'money','currency':'EUR','rows':[{'name':'2019','value':2.5,'amount':'2.50','currency':'EUR'}] | 2019 comes first, with 2.50 EUR.
            'operation':'compare','subject':'spending' | 'unit':'money','rows':[{'name':'2019','value':2.5,'amount':'2.50','currency':'EUR'}] | These are the results for each currency.
            """)
    void describesAnswers(String question, String fields, String expected) {
        String answer =
                "{'interpretation':{" + question + "},'days_without_data':0,'records_without_value':0," + fields + "}";
        String text = String.join(
                "\n", AnswerText.format(JsonObject.of("answer", new JsonObject(answer.replace('\'', '"')))));
        assertTrue(text.contains(expected), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'unanswered':{'reason':'no-anchor','interpretation':{'subject':'steps'}} | The trip, appointment or other record that the question refers to was not found. Understood as subject: steps
            'unanswered':{'reason':'ambiguous','interpretation':{'subject':'steps'},'candidates':[{'name':'Tokyo','date':'2019-04-01'}]} | Several records match. Ask again with the date of one, or with "first" or "last". Understood as subject: steps   2019-04-01  Tokyo
            'answer_problem':{'code':'result-too-large','detail':'Raise LAKE_HEAP.'} | Raise LAKE_HEAP.
            'scans_pending':true | Text recognition is still reading scanned documents, so this may change.
            'not_understood':{'words':[]} | The question could not be answered in this form.
            'not_understood':{'words':['red','wet']} | The words "red", "wet" could not be understood in this question.
            'not_understood':{'words':['red'],'suggestion':'my last run'} | The word "red" could not be understood in this question. You could ask: my last run
            """)
    void explainsDeclinedQuestions(String fields, String expected) {
        var page = new JsonObject("{" + fields.replace('\'', '"') + "}");
        assertEquals(expected, String.join(" ", AnswerText.format(page)));
    }
}
