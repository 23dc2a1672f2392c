package datapunk.lake.search.subject;

import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.search.index.Documents;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Reads the photos and videos from the index, which has one record for each in the gallery. */
final class PhotoFacts {
    private PhotoFacts() {}

    static void read(FactScan scan) throws IOException {
        Map<Long, Locality> localities = new HashMap<>();
        scan.data.openIndex().forEach(Documents.ofStream(FeedApi.PHOTOS), document -> {
            var moment = IndexedMoment.read(
                    scan, document, cell -> localities.computeIfAbsent(cell, Gazetteer.load()::localityOfCell));
            if (moment.isPresent()) {
                scan.offer(moment.get().describe(document, moment.get().site().describe(), Map.of()));
            }
        });
    }
}
