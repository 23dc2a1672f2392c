-- The days that an import has in streams of what people edit.
select s.id, s.kind, s.feed, array_agg(distinct u.day)
from import_file l
cross join lateral (select stream, day from support where shard_key = l.shard_key and reading_id = l.reading_id offset 0) u
join editable_stream s on s.shard_key = l.shard_key and s.id = u.stream
where l.shard_key = ? and l.import_id = ?
group by s.id, s.kind, s.feed
