package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.isolation.Case.Read;
import datapunk.lake.store.schema.AccountTable;
import java.util.List;

/** Marks the texts in all tables that no key may read, and looks for the marks with a key for every kind of data. */
record KeyReachCheck(Household household, Account member) {

    void run() {
        String tables = String.join(",", AccountTable.list(AccountTable.KeyAccess.NO_KEY));
        household.database().execute(household.database().queryText("""
                select string_agg(format('update %%1$I set %%2$I = %%2$I || ''-unreadable-%%1$s'' where shard_key = %d',
                                         table_name, column_name), ';')
                from information_schema.columns
                where table_schema = current_schema() and table_name = any ('{%s}') and data_type = 'text'
                  and column_name in ('name', 'title', 'body', 'label', 'subject', 'message', 'fragment', 'path', 'browser')
                  and table_name <> 'consumer' -- its names identify code
                """.formatted(member.number, tables)));
        household.database().execute("""
                with raised as (update generation set gen = gen + 1 where shard_key = %1$d returning gen)
                insert into change (shard_key, gen, everything, days, cells) select %1$d, gen, true, '{}', '{}' from raised
                """.formatted(member.number));
        // The next write makes the lake notice the invalidation.
        member.own(
                "POST /api/corrections",
                "{'corrections':[{'kind':'name-place','lon':{lon},'lat':{lat},'name':'Readable'}]}");
        household.settle(member);
        // The writes have removed the contacts, so only the address still names this person.
        member.put("person", "holm@example.org");
        List<String> responses = Case.of(Read.class)
                .map(Read::request)
                .filter(request -> Operation.of(request).access().equals("key")
                        || request.credential().equals("apiKey"))
                .map(request -> member.send(request.using("apiKey").about(member))
                        .succeeded()
                        .text())
                .toList();
        assertTrue(responses.stream().anyMatch(text -> text.contains("Readable")));
        assertEquals(
                List.of(),
                responses.stream().filter(text -> text.contains("-unreadable-")).toList());
    }
}
