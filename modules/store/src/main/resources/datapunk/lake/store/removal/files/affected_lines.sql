-- The lines of an import with positions of a deleted period, and whether such a deletion keeps all originals.
-- Readings from before deleted_periods existed have only their count.
with deletion as (
    select int8range((extract(epoch from (value ->> 'start')::timestamptz) * 1000)::bigint,
                     (extract(epoch from (value ->> 'end')::timestamptz) * 1000)::bigint) as period,
           value ->> 'originals' is not distinct from 'keep' as keeps
    from correction
    where shard_key = ? and value ->> 'kind' = 'delete'
)
select f.ordinal, bool_or(d.keeps)
from deletion d
join import i on i.shard_key = ? and i.id = ? and i.keep and i.given @> '[{"kept": true}]'
join import_file f on f.shard_key = i.shard_key and f.import_id = i.id
join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
where (d.period = any (r.deleted_periods) or r.deleted > 0 and r.deleted_periods = '{}')
  and not (r.is_final and i.replaces is not null)
group by f.ordinal
