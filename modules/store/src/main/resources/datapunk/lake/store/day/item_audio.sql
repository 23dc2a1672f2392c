-- The plays of a stream between two times whose medium is one of the given ones.
select payload from stored_item
where shard_key = ? and stream = ?::int and t >= mail_time(?::bigint) and t < mail_time(?::bigint)
  and coalesce(attributes ->> 'medium', attributes ->> 'header') = any (?)
