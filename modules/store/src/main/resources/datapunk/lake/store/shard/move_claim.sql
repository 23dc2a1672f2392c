-- An interrupted move goes first, because its account may be fenced. A claim that has not been renewed expires.
-- No claim or pause lasts a minute: a later time is from before the clock was set back.
update shard_move m set runner = $1, due = now() + interval '10 seconds'
where id = (select id from shard_move
            where finished is null and step <> 'cleanup' and due - now() not between '1 us' and '1 minute'
            order by step = 'queued', due, id
            limit 1)
  and finished is null and due - now() not between '1 us' and '1 minute'
  and not exists (select from shard_move
                  where finished is null and runner is not null and due - now() between '1 us' and '1 minute')
returning m.*, (select name from shard_account a where a.account = m.account)
