-- The imports with contents that have positions of a deleted period. Those that ended well come first.
select i.id, array_agg(f.ordinal)
from reading r
join import_file f on f.shard_key = r.shard_key and f.reading_id = r.id
join import i on i.shard_key = f.shard_key and i.id = f.import_id and i.status <> 'undone'
where r.shard_key = ? and r.deleted_periods <> '{}' and int8range(?, ?) && any (r.deleted_periods)
group by i.id, i.status, i.started
order by i.status <> 'done', i.started desc
