-- The items after a position, each with the entry that has already marked it. An attachment or a booking that is marked
-- with its message has none, because that message may not be selected.
select e.position, e.millis, e.item, e.kind, e.weight, m.entry, m.readings
from selection_item e
left join lateral (
    select entry, readings from removed_item r
    where r.shard_key = e.shard_key and r.id = e.item and not r.conversation
      and (r.any_time or r.t in ('-infinity', mail_time(e.millis)))
      and (r.deleted or not r.attached and not (r.kind in ('booking', 'purchase') and exists (
          select from removed_item o where o.entry = r.entry and o.shard_key = r.shard_key and o.kind = 'message')))
    limit 1) m on true
where e.shard_key = ? and e.selection = ? and e.position > ? and e.position <= ?
order by e.position
