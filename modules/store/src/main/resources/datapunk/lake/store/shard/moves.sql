select m.*, a.name
from shard_move m
left join shard_account a using (account)
where m.finished is null or ($1 and m.finished > now() - interval '30 days')
order by m.id
