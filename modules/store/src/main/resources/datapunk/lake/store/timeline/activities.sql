-- What tells whether the workouts and named tracks that begin in a period were virtual or indoors. 260 is Zwift's
-- manufacturer number in FIT files. Google's activities are detected from real positions.
select s.feed, i.t, i.t_end,
       coalesce(i.attributes #>> '{file_id,device}' like '260-%', false)
           or coalesce(i.attributes #>> '{MetadataEntry,HKIndoorWorkout}' = '1', false),
       array_remove(array [case when s.kind = 'workout' then i.title end, i.attributes ->> 'type',
                           i.attributes ->> 'activity', i.attributes ->> 'sub_sport'], null),
       array_remove(array [i.attributes ->> 'name', i.attributes ->> 'Creator.Name', i.attributes ->> 'Notes',
                           i.attributes ->> 'sourceName'], null)
from stream s
join item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = ? and (s.kind = 'workout' or s.kind = 'move' and s.feed not like 'google.%')
  and i.t >= ? and i.t < ? and i.t_end > i.t
  and (s.shard_key, s.id) not in (select shard_key, id from stream_of_others)
