-- The places near a longitude ($2).
select lon, lat from place where shard_key = $1 and lon between $2::bigint - 1000 and $2::bigint + 1000
