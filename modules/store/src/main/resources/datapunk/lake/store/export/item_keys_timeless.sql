select t, id, body, attributes, geom from %s i
where shard_key = $1 and stream = $2 and t = '-infinity' and id > $5
  and ($7 or id in (select unnest($8::uuid[]))
          or $9 and t_start >= $3 and t_start < $4
             and (select s.t_start >= $3 and s.t_start < $4 from item_shown($1, $2, '-infinity', i.id) s))
order by id
