update shard_move m
set step = 'aborted', problem = null, finished = now(), history = history || jsonb_build_object('aborted', now())
where finished is null and step in ('queued', 'originals', 'fence', 'rows') and ($1::bigint is null or id = $1)
returning m.*, (select name from shard_account a where a.account = m.account)
