select id, started, finished as time
from import
where shard_key = $1 and status = 'done' and finished > $2 and not sample and not automatic
order by finished, id
