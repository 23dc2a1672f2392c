-- The excerpts of rejected records, of one import or of all, and whether their files have or had records
-- near some ranges of days. A file without records may be of any day.
with files as materialized (
    select r.shard_key, r.id,
           array(select distinct s.day from support s where s.shard_key = r.shard_key and s.reading_id = r.id
                 union
                 select floor(lower(p) / 86400000.0)::int from unnest(r.deleted_periods) p where not isempty(p)) as days
    from (values (?::int, ?::uuid)) a(shard, import_id)
    join reading r on r.shard_key = a.shard
    where (a.import_id is null or r.id in (
              select f.reading_id from import_file f where f.shard_key = a.shard and f.import_id = a.import_id))
      and exists (select from quarantine q where q.shard_key = r.shard_key and q.reading_id = r.id and q.fragment <> '')
)
select q.reading_id, q.ordinal, q.reason, q.fragment, f.is_near
from (select shard_key, id,
             days = '{}' or exists (select from unnest(days) d, unnest(?::int[], ?::int[]) p(first, last)
                                    where d between p.first and p.last) as is_near
      from files offset 0) f
join quarantine q on q.shard_key = f.shard_key and q.reading_id = f.id and q.fragment <> ''
