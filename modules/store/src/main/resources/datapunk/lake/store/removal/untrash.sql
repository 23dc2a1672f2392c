-- Remembers that the user wants to see the items of those of some entries that are in the trash of their source.
insert into untrashed_item
select distinct i.shard_key, i.id, i.t, true
from removal_hold h
join removed_item r on r.entry = h.entry and r.shard_key = h.shard_key
join hidden_item i on i.id = r.id and i.shard_key = r.shard_key and i.stream = r.stream and (r.any_time or i.t = r.t)
where h.shard_key = ? and h.entry = any (?) and h.holder like 'trash:%'
on conflict (shard_key, id, t) do update set is_chosen = true
