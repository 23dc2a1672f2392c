-- Lets a holder hold some entries. Those that were hidden before without any row are the user's, and stay so.
with asked (shard, holder, earlier) as (values (?::int, ?::text, ?::text[]))
insert into removal_hold
select a.shard, a.holder, e.entry, sum(e.weight) from asked a, unnest(?::text[], ?::int[]) e(entry, weight) group by 1, 2, 3
union all
select distinct a.shard, 'user', e.entry, 0
from asked a, unnest(a.earlier) e(entry)
where a.holder <> 'user' and not exists (select from removal_hold h where h.entry = e.entry and h.shard_key = a.shard offset 0)
on conflict (holder, shard_key, entry) do update set weight = greatest(removal_hold.weight, excluded.weight)
