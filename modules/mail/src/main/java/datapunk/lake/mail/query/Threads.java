package datapunk.lake.mail.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.mail.header.LabelRole;
import datapunk.lake.mail.header.MailKeys;
import datapunk.lake.mail.header.Mailbox;
import datapunk.lake.mail.header.StoredHeaders;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.text.Collator;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Reads emails and their threads. Calls block, and return texts that are not yet masked. */
public final class Threads {
    private static final int EMAILS_PER_PAGE = 100;

    /** Far beyond any email's date, and within the range of PostgreSQL's timestamps. */
    private static final long TIME_LIMIT = 200_000_000_000_000L;

    private final Queries queries;

    private record Member(StoredEmail email, long total, long position) {}

    /** Reads from this pool. */
    public Threads(Pool pool) {
        this.queries = Queries.withinBudget(pool, Threads.class);
    }

    /** A page of threads. */
    public JsonObject list(MailApi.ListThreads request) {
        MailApi.Filter filter = request.filter();
        Long[] label = tags(filter.label().stream().toList());
        Long[] any = filter.person()
                .map(person -> person.stream()
                        .filter(alias -> alias.type() == PersonId.Type.EMAIL)
                        .map(PersonId::text)
                        .map(MailKeys::address)
                        .toArray(Long[]::new))
                .orElse(label.length > 0 ? label : new Long[] {MailKeys.ALL});
        Period period = filter.period();
        long from =
                period.equals(Period.ALWAYS) ? StoredEmail.UNDATED : Math.max(period.from(), StoredEmail.UNDATED + 1);
        ItemId after = request.after()
                .filter(id -> StoredEmail.sqlTime(id) < period.to())
                .orElse(null);
        List<JsonObject> rows = queries.list(
                        "threads",
                        Threads::row,
                        request.owner().shard(),
                        any,
                        label,
                        from,
                        period.to(),
                        after == null ? period.to() : StoredEmail.sqlTime(after),
                        after == null ? new UUID(0, 0) : after.item(),
                        request.limit() + 1,
                        filter.junk()
                                        || filter.label()
                                                .filter(LabelRole.junk()::contains)
                                                .isPresent()
                                ? new Long[0]
                                : tags(LabelRole.junk()))
                .await();
        List<JsonObject> page = rows.subList(0, Math.min(rows.size(), request.limit()));
        return new JsonObject()
                .put("threads", new JsonArray(page))
                .put("next", rows.size() > page.size() ? page.getLast().getString("id") : null);
    }

    private static Long[] tags(List<String> labels) {
        return labels.stream().map(MailKeys::label).toArray(Long[]::new);
    }

    private static JsonObject row(Row row) {
        Map<String, Mailbox> senders = new LinkedHashMap<>();
        for (String person : Arrays.asList(Objects.requireNonNullElse(row.getArrayOfStrings(7), new String[0]))
                .reversed()) {
            Mailbox sender = Mailbox.parse(person);
            senders.putIfAbsent(sender.address().isEmpty() ? sender.name() : sender.address(), sender);
        }
        return StoredEmail.of(row)
                .summary()
                .put("count", row.getLong(5))
                .put("subject", Objects.requireNonNullElse(row.getString(6), ""))
                .put("senders", StoredEmail.json(List.copyOf(senders.values())))
                .put("hasAttachments", row.getBoolean(8));
    }

    /** The labels in alphabetical order, and for each its role and number of emails. */
    public JsonObject labels(Owner owner) {
        List<String> labels = queries
                .list(
                        "labels",
                        row -> new StoredHeaders(Objects.requireNonNullElseGet(row.getJsonObject(0), JsonObject::new)),
                        owner.shard())
                .await()
                .stream()
                .flatMap(headers -> headers.labels().stream())
                .distinct()
                .sorted(Collator.getInstance(Locale.ROOT))
                .toList();
        List<Long> emails = queries.list(
                        "label_counts", row -> row.getLong(0), owner.shard(), tags(labels), tags(LabelRole.junk()))
                .await();
        var counts = new JsonArray();
        for (int i = 0; i < labels.size(); i++) {
            counts.add(JsonObject.of(
                    "label", labels.get(i), "role", LabelRole.of(labels.get(i)).code(), "emails", emails.get(i)));
        }
        return new JsonObject().put("labels", new JsonArray(labels)).put("counts", counts);
    }

    /** One email; fault {@code mail-unknown}. */
    public StoredEmail find(MailApi.Email email) {
        long time = StoredEmail.sqlTime(email.id());
        boolean isPossible = time == StoredEmail.UNDATED || Math.abs(time) < TIME_LIMIT;
        List<StoredEmail> found = isPossible
                ? queries.list(
                                "email",
                                StoredEmail::of,
                                email.owner().shard(),
                                time,
                                email.id().item())
                        .await()
                : List.of();
        if (found.isEmpty()) {
            throw Fault.missing("mail-unknown", "Email not found. It may have been removed.")
                    .exception();
        }
        return found.getFirst();
    }

    /** The page of a thread that holds an email, oldest first. An email that is not threaded yet is returned alone. */
    public JsonObject thread(MailApi.Email request) {
        StoredEmail email = find(request);
        List<Member> rows = queries.list(
                        "thread",
                        row -> new Member(StoredEmail.of(row), row.getLong(5), row.getLong(6)),
                        request.owner().shard(),
                        StoredEmail.sqlTime(email.id()),
                        email.id().item(),
                        EMAILS_PER_PAGE)
                .await();
        var messages = new JsonArray();
        var thread =
                new JsonObject().put("id", email.id().text()).putNull("earlier").putNull("later");
        for (Member member : rows.isEmpty() ? List.of(new Member(email, 1, 0)) : rows) {
            thread.put("count", member.total());
            if (member.position() < 0 || member.position() == EMAILS_PER_PAGE) {
                thread.put(
                        member.position() < 0 ? "earlier" : "later",
                        member.email().id().text());
            } else {
                messages.add(message(member.email()));
            }
        }
        return thread.put("messages", messages);
    }

    private static JsonObject message(StoredEmail email) {
        JsonObject json = email.summary()
                .put("hasAttachments", !email.headers().attachments().isEmpty());
        for (String header : List.of("from", "to", "cc", "bcc")) {
            json.put(header, StoredEmail.json(email.headers().people(header)));
        }
        return json;
    }
}
