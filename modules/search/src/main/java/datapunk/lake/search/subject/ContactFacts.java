package datapunk.lake.search.subject;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.ExchangeReader;
import datapunk.lake.search.subject.Fact.Label;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.lucene.search.Query;

/** Reads the emails, chat messages and calls from the index. */
final class ContactFacts {
    private ContactFacts() {}

    static void read(FactScan scan) throws IOException {
        String person = scan.query.conditions().personId();
        if (!person.isEmpty()) {
            read(scan, scan.data.openExchanges().match(person));
        }
        // Only the records of other people tell a zero from a period without data.
        if (!scan.hasMatch()) {
            read(scan, Documents.WITH_PARTICIPANTS);
        }
    }

    private static void read(FactScan scan, Query documents) throws IOException {
        HistoryConditions conditions = scan.query.conditions();
        long written = Kinds.of("message") | Kinds.of("chat");
        long kinds = conditions
                .channel()
                .map(channel -> switch (channel) {
                    case EMAIL -> Kinds.of("message");
                    case CHAT -> Kinds.of("chat");
                    case CALL -> Kinds.of("call");
                    case WRITTEN -> written;
                })
                .orElse(written | Kinds.of("call"));
        Optional<String> service = conditions.service().map(RecordJson::toCode);
        ExchangeReader exchanges = scan.data.openExchanges();
        scan.data.openIndex().forEach(documents, document -> {
            if ((kinds & (1L << document.kind())) != 0 && scan.around.contains(document.time(0))) {
                ExchangeReader.Exchange exchange = exchanges.read(document);
                if (service.orElse(exchange.source()).equals(exchange.source())) {
                    offer(scan, document, exchange);
                }
            }
        });
    }

    private static void offer(FactScan scan, Columns document, ExchangeReader.Exchange exchange) throws IOException {
        HistoryConditions conditions = scan.query.conditions();
        IndexedMoment moment =
                IndexedMoment.read(scan, document, _ -> Locality.UNKNOWN).orElseThrow();
        // Somebody whose call was missed has called, but has not talked to the user.
        boolean isMissed = document.millis() == Columns.UNANSWERED
                && (conditions.direction().isEmpty() || scan.hasMeasure(Measure.DURATION));
        if (isMissed
                || conditions
                        .direction()
                        .equals(Optional.of(exchange.isSent() ? Direction.RECEIVED : Direction.SENT))) {
            return;
        }
        List<Label> people = new ArrayList<>();
        for (ExchangeReader.Partner partner : exchange.partners()) {
            if (!conditions.hasPerson() || partner.id().equals(conditions.personId())) {
                people.add(new Label(partner.id(), partner.name(), ""));
            }
        }
        if (!people.isEmpty() || !conditions.hasPerson()) {
            scan.offer(moment.describe(
                    document,
                    people.isEmpty() ? "" : people.getFirst().name(),
                    exchange.isBulk() ? Map.of() : Map.of(Grouping.PERSON, people)));
        }
    }
}
