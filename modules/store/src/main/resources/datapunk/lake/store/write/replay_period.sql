-- Takes the next deleted period that has to be repeated.
update correction set replay = false
where (shard_key, id) = (select shard_key, id from correction where shard_key = ? and replay limit 1)
returning (extract(epoch from (value ->> 'start')::timestamptz) * 1000)::bigint,
          (extract(epoch from (value ->> 'end')::timestamptz) * 1000)::bigint, value ->> 'zone',
          value ->> 'originals' is not distinct from 'keep'
