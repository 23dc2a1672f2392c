-- What a reading states, but for some kinds. The caller removes these from mixed streams.
insert into support (reading_id, shard_key, stream, day, n, members, first, last)
select ?, s.shard_key, s.stream, s.day, s.n, s.members, s.first, s.last
from support s
join stream t on t.shard_key = s.shard_key and t.id = s.stream
where s.shard_key = ? and s.reading_id = ?
  and (not array[selected_kind(t.kind, t.feed), case when is_from_email(t.feed) then 'message' end] && ?::text[]
       or is_mixed_stream(t.kind, t.feed))
