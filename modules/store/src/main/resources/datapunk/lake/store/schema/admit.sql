-- Runs first on every connection of the store. A promotion or recovery may have discarded commits that caches, the
-- search index and clients have seen, so their generations and event ids must not be used again.
do $$
declare
    now_millis bigint := extract(epoch from clock_timestamp()) * 1000;
begin
    -- A connection to a standby would outlive its promotion and miss this check.
    if pg_is_in_recovery() then
        raise read_only_sql_transaction;
    end if;
    if not exists (select from lake where timeline <> lake_timeline()) then
        return;
    end if;
    -- A new primary may have no standby yet. If this commit is lost, the next timeline repeats it.
    set local synchronous_commit = local;
    set local lake.fence = off; -- a fenced account is still read, so its caches must be invalidated too
    update lake set timeline = lake_timeline() where timeline <> lake_timeline();
    if not found then
        return;
    end if;
    -- Both counters start at the clock and advance more slowly, so the clock is ahead of all discarded values.
    update generation
    set gen = greatest(gen + 2, now_millis), skipped = skipped || gen || greatest(gen + 2, now_millis);
    delete from change;
    insert into change (shard_key, gen, everything, days, cells) select shard_key, gen, true, '{}', '{}' from generation;
    update event_log l
    set jump_numbers = jump_numbers || (last + 1), jump_ids = jump_ids || greatest(event_id(l, last) + 2, now_millis * 1000);
    update embedding_state set removals = greatest(removals + 1, now_millis);
end
$$
