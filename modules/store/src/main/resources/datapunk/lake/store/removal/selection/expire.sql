-- Deletes the selections that have nothing left to undo after a week, and all but the ten latest unused ones.
with gone as (
    delete from selection s
    using (select ?::int as shard) a
    where s.shard_key = a.shard and s.status <> 'running'
      and not exists (select from removal_hold h where h.holder = s.id::text and h.shard_key = s.shard_key)
      and (s.updated < now() - interval '7 days'
           or s.id in (select id from selection where shard_key = a.shard and status = 'ready' order by created desc offset 9))
    returning s.shard_key, s.id
)
delete from selection_item i using gone g where i.selection = g.id and i.shard_key = g.shard_key
