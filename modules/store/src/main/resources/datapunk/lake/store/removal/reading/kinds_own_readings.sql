-- The readings that only one import holds, or else those of all imports.
select l.reading_id
from (values (?::int, ?::uuid)) a(shard, id)
join import_file l on l.shard_key = a.shard and l.reading_id is not null and l.status not in ('undone', 'replaced')
group by l.reading_id
having bool_and(a.id is null or l.import_id in (select import_family(a.shard, a.id)))
