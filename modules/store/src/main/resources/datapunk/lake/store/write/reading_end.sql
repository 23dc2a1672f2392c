update reading r
set masked = case when l.status = 'done' then ? end,
    complete = (l.status = 'done'), records = l.checkpoint, rejected = l.rejected - l.deleted - l.left_out, left_out = l.left_out,
    deleted = r.deleted + l.deleted, partial = l.partial,
    message = l.message, bytes = l.bytes, elements = l.elements, observations = l.observations,
    without = case when l.status <> 'done' then r.without
        else array(select k from unnest(r.without) k where l.observations -> k is not null order by k) end,
    due = case when l.rejected > 0 then (
        select min(substring(q.fragment from '^(?:time|start|start=\S+ end)=(\d{4}-\d\d-\d\dT[\d:.]+Z) ')::timestamptz)
        from quarantine q
        where q.shard_key = r.shard_key and q.reading_id = r.id and q.reason = 'time-in-future') end
from import_file l
where l.shard_key = ? and l.import_id = ? and l.ordinal = ? and r.shard_key = l.shard_key and r.id = l.reading_id
  and (l.status = 'done' or not r.complete and l.checkpoint >= r.records)
