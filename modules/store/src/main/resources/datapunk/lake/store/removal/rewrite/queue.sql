-- The waiting files within reach, each with the import whose report tells how to read it, and whether it is due. A file
-- waits for the imports that read it, for their media to be located, and for the deletion of a selection to end.
with asked as (
    select ?::int as shard, ?::text[] as places
), holders as materialized (
    select w.key, w.request, w.due, w.problem, k.import_id
    from asked a
    join upload_rewrite w on w.shard_key = a.shard and w.state = 'waiting'
    join kept_originals(a.shard) k on k.key = w.key
), imports as materialized (
    select i.id, i.status, i.started, i.place = any (a.places) as is_reached,
           i.status in ('queued', 'running', 'waiting') and i.paused as is_paused,
           i.status in ('queued', 'running', 'waiting')
               or i.status <> 'replaced' and i.place = any (a.places) and media_unscanned(i.shard_key, i.id) as is_busy
    from asked a join import i on i.shard_key = a.shard and i.id in (select import_id from holders)
)
select h.key, h.request,
       (array_agg(i.id order by i.status = 'replaced', i.status <> 'done', i.started desc) filter (where i.is_reached))[1],
       h.due <= now() and not bool_or(i.is_busy) and not exists (
           select from selection s, asked a where s.shard_key = a.shard and s.action = 'delete' and s.status = 'running')
from holders h join imports i on i.id = h.import_id
where h.problem is null or h.due <= now()
group by h.key, h.request, h.due
having bool_or(i.is_reached) and not bool_or(i.is_paused)
order by h.due
