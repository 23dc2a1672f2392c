-- The imports that failed after $2, unless a later one has imported files with the same names.
select i.id, i.started, i.finished as time
from import i
where i.shard_key = $1 and i.status = 'failed' and i.finished > $2
  and not exists (
      select from import later
      where later.shard_key = i.shard_key and later.status = 'done' and later.started > i.started
        and jsonb_path_query_array(later.given, '$[*].name') @> jsonb_path_query_array(i.given, '$[*].name'))
order by i.finished, i.id
