-- The start of the last stay or move that begins before $2, or null.
select greatest((select max(t_start) from stay where shard_key = $1 and t_start < $2),
                (select max(t_start) from move where shard_key = $1 and t_start < $2)) as t_start
