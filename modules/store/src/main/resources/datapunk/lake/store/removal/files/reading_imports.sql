-- The imports that have some readings, each with its lines. Those that ended well come first.
select i.id, array_agg(f.ordinal)
from import_file f
join import i on i.shard_key = f.shard_key and i.id = f.import_id and i.status <> 'undone'
where f.shard_key = ? and f.reading_id = any (?)
group by i.id, i.status, i.started
order by i.status <> 'done', i.started desc
