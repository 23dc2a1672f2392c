-- Passes the row of a file on to its successor, and returns what was staged. A deletion since the start is still due.
with asked as (
    select ?::int as shard, ?::text as key, ?::bigint as request, ?::text as successor, ?::boolean as is_records
), former as (
    select w.* from upload_rewrite w, asked a where w.shard_key = a.shard and w.key = a.key
), passed as (
    insert into upload_rewrite as w (shard_key, key, state, request, due, is_records)
    select a.shard, a.successor, case when f.request = a.request then 'clean' else 'waiting' end, f.request, f.due,
           f.is_records or a.is_records
    from asked a, former f
    on conflict (shard_key, key) do update
    set state = excluded.state, request = greatest(w.request, excluded.request), problem = null, staged = '{}',
        is_records = excluded.is_records
), removed as (
    delete from upload_rewrite w using asked a where w.shard_key = a.shard and w.key = a.key and a.key <> a.successor
)
select unnest(staged) from former
