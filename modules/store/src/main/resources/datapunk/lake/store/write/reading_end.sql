-- Both tables are narrowed to the given keys before they are joined, because their statistics may say that they are empty.
with l as materialized (
    select * from import_file where shard_key = ? and import_id = ? and ordinal = any (?)
)
update reading r
set masked = case when l.status = 'done' then (?::bigint[])[array_position(?::int[], l.ordinal)] end,
    exported = to_timestamp(nullif((?::bigint[])[array_position(?::int[], l.ordinal)], 0) / 1000),
    complete = (l.status = 'done'), records = l.checkpoint, rejected = l.rejected - l.deleted - l.left_out, left_out = l.left_out,
    deleted = r.deleted + l.deleted, partial = l.partial,
    message = l.message, bytes = l.bytes, elements = l.elements, observations = l.observations,
    without = case when l.status <> 'done' then r.without
        else array(select k from unnest(r.without) k
                   where selected_counts(l.observations, l.elements) -> stored_kind(k) is not null order by k) end,
    due = case when l.rejected > 0 then (
        select min(substring(q.fragment from '^(?:time|start|start=\S+ end)=(\d{4}-\d\d-\d\dT[\d:.]+Z) ')::timestamptz)
        from quarantine q
        where q.shard_key = r.shard_key and q.reading_id = r.id and q.reason = 'time-in-future') end
from l
where r.shard_key = ? and r.id = any (?) and r.id = l.reading_id
  and (l.status = 'done' or not r.complete and l.checkpoint >= r.records)
