-- Those of some items that the user has taken out of the trash.
select a.millis, a.id
from unnest(?::uuid[], ?::bigint[]) a(id, millis)
join untrashed_item u on (u.shard_key, u.id, u.t) = (?, a.id, mail_time(a.millis)) and u.is_chosen
