-- A restore repeats the deletion of some entries with the same choice about their uploads.
with changed as (
    update removal_log l
    set value = jsonb_build_object('originals', a.originals), at = greatest(clock_timestamp(), at + interval '1 microsecond')
    from (values (?::int, ?::text[], ?::text)) a(shard, entries, originals)
    join account c on c.shard_key = a.shard
    where (l.account, l.created, l.kind) = (a.shard, c.created, 'item') and l.subject = any (a.entries)
      and not l.pending and l.value is not null and coalesce(l.value ->> 'originals', 'AUTO') <> a.originals
    returning 1
)
select pg_notify('lake_removal_log', '') where exists (table changed)
