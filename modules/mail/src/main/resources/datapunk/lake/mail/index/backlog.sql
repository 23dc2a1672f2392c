-- Whether the tables of account $1 are behind, whether an import is running, and whether it is fenced.
select coalesce(s.epoch <> g.epoch, false)
       or exists (select from day_change d
                  where d.shard_key = $1 and (d.gen, d.day) > (coalesce(s.gen, 0), coalesce(s.day, 0))
                    and d.stream = (select id from stream where shard_key = $1 and feed = 'mail' and kind = 'message')),
       exists (select from import where shard_key = $1 and status = 'running'),
       exists (select from account where shard_key = $1 and fence is not null)
from (select) one
left join generation g on g.shard_key = $1
left join mail_state s on s.shard_key = $1
