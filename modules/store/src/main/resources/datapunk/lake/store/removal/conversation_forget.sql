-- The messages of a deleted conversation that were hidden one by one are deleted too, and no mark keeps its title.
update removed_item r set deleted = true, context = null
from (values (?::int, ?::uuid)) a(shard, parent)
where r.shard_key = a.shard and not r.conversation
  and (r.context ->> 'parent' = a.parent::text
       or exists (select from hidden_item i
                  where i.shard_key = a.shard and i.stream = r.stream and i.t = r.t and i.id = r.id and i.parent = a.parent))
returning r.entry
