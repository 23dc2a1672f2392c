-- An entry that only the trash of its source has hidden stays subject to newer exports, unless this account hides it already.
insert into removal_hold (shard_key, holder, entry)
select a.shard, 'trash:' || (a.scope ->> 'trash'), a.entry
from (values (?::int, ?::text, ?::jsonb)) a(shard, entry, scope)
where a.scope -> 'trash' is not null and not exists (select from removed_item r where r.entry = a.entry and r.shard_key = a.shard)
on conflict do nothing
