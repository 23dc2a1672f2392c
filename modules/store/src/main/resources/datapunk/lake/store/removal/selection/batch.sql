-- The items after a position, each with the entry that has already marked it.
select e.position, e.millis, e.item, e.kind, e.is_hidden, m.entry, m.deleted, m.readings
from selection_item e
left join lateral (
    select entry, deleted, readings from removed_item r
    where r.shard_key = e.shard_key and r.id = e.item and not r.conversation
      and (r.any_time or r.t in ('-infinity', mail_time(e.millis)))
    limit 1) m on true
where e.shard_key = ? and e.selection = ? and e.position > ? and e.position <= ?
order by e.position
