select t, id, body, attributes, geom from %s
where shard_key = $1 and stream = $2 and t >= $3 and t < $4 and (t > $3 or id > $5)
order by t, id
