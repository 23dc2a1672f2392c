package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.store.source.SourceApi;
import datapunk.lake.bus.store.source.SourceApi.Reminder;
import datapunk.lake.model.Owner;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the sources that need a new export. Those that are due on the same day, such as one archive's, share an alert. */
record ExportCheck(Bus bus, Owner owner) {
    Verdict findDue(long overdueDays, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        Map<LocalDate, List<Reminder>> byDay =
                bus.ask(SourceApi.LIST_REMINDERS, new SourceApi.ListSources(owner, today)).await().reminders().stream()
                        .filter(reminder ->
                                !reminder.due().plusDays(overdueDays).isAfter(today))
                        .collect(Collectors.groupingBy(Reminder::due, TreeMap::new, Collectors.toList()));
        return new Verdict.Found(byDay.values().stream().map(this::describe).toList());
    }

    private Finding describe(List<Reminder> reminders) {
        String due = reminders.getFirst().due().toString();
        return Finding.immediate(
                owner.shard() + "/exports." + due,
                AlertParameters.NONE
                        .with("due", due)
                        .with("total", reminders.size())
                        .with("sources", join(reminders, Reminder::source))
                        .with("names", join(reminders, Reminder::name)));
    }

    private static String join(List<Reminder> reminders, Function<Reminder, String> field) {
        return reminders.stream().map(field).collect(Collectors.joining(", "));
    }
}
