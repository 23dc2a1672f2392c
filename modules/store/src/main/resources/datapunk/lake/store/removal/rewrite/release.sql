-- Ends the hold on staged files, and has the cleaner delete those that no import has.
with asked as (
    select ?::int as shard, ?::text as place, ?::text[] as keys
), unused as materialized (
    select unnest(keys) as key from asked except select k.key from asked a, kept_originals(a.shard) k
), unlocked as (
    delete from original_lock l using asked a
    where l.shard_key = a.shard and l.place = a.place and l.key = any (a.keys) and not l.deleting
      and l.key not in (table unused)
)
insert into original_lock as l (shard_key, place, key, deleting, until)
select a.shard, a.place, u.key, true, now() from asked a, unused u
on conflict (shard_key, place, key) do update set deleting = true, until = excluded.until where not l.deleting
