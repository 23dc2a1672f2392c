select shard_key, path, without, shard_key in (select shard_key from account where fence is not null), keep
from watched_folder
where place = ? and shard_key not in (select shard_key from account where disabled)
order by shard_key, since, path
