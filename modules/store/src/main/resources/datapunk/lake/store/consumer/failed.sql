update consumer
set failures = failures + 1, retry = now() + least(power(2, failures), 720) * interval '5 seconds'
where shard_key = ? and name = any (?)
