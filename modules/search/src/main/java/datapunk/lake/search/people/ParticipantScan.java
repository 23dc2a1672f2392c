package datapunk.lake.search.people;

import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Participant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.lucene.index.SortedSetDocValues;
import org.jspecify.annotations.Nullable;

/** Reads the participants of many documents. Each different one is decoded and mapped once for each segment. */
final class ParticipantScan<T> {
    private final Function<Participant, Optional<T>> mapper;
    private final List<T> current = new ArrayList<>();
    private final List<@Nullable Optional<T>> byOrdinal = new ArrayList<>();
    private @Nullable SortedSetDocValues segment;

    /** The mapper leaves out the participants that are not needed, so that they take no memory. */
    ParticipantScan(Function<Participant, Optional<T>> mapper) {
        this.mapper = mapper;
    }

    /** The values for a document that has participants. The list is valid until the next call. */
    List<T> read(Columns document) throws IOException {
        SortedSetDocValues values = document.participants();
        if (!values.equals(segment)) {
            segment = values;
            byOrdinal.clear();
            byOrdinal.addAll(Collections.nCopies((int) values.getValueCount(), null));
        }
        current.clear();
        for (int left = values.docValueCount(); left > 0; left--) {
            int ordinal = (int) values.nextOrd();
            Optional<T> value = byOrdinal.get(ordinal);
            if (value == null) {
                value = mapper.apply(Participant.decode(values.lookupOrd(ordinal)));
                byOrdinal.set(ordinal, value);
            }
            value.ifPresent(current::add);
        }
        return current;
    }
}
