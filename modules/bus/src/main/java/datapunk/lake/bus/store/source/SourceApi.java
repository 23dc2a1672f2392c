package datapunk.lake.bus.store.source;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;

/** The calls of {@code store} about sources. All days are UTC days. */
public final class SourceApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Lists the sources with the days that they cover, by name. */
    public static final Call<ListSources, Sources> LIST = new Call<>("store.sources.list", TIMEOUT);

    /** Lists when new exports are due. It does not read the days of the sources, so it can be called often. */
    public static final Call<ListSources, Reminders> LIST_REMINDERS = new Call<>("store.sources.reminders", TIMEOUT);

    private SourceApi() {}

    /** Asks about the sources of an account. Records after today do not count. */
    public record ListSources(Owner owner, LocalDate today) implements BusMessage {}

    /** The sources of an account, as they are today. */
    public record Sources(LocalDate today, List<SourceView> sources) implements BusMessage {
        public Sources {
            sources = List.copyOf(sources);
        }
    }

    /** The day on which a new export of a source is due. */
    public record Reminder(String source, String name, LocalDate due) {}

    /** The reminders of an account, by name. */
    public record Reminders(List<Reminder> reminders) implements BusMessage {
        public Reminders {
            reminders = List.copyOf(reminders);
        }
    }
}
