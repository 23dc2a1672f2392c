-- Those of some items that are marked.
select a.millis, a.id
from unnest(?::uuid[], ?::bigint[]) a(id, millis)
where exists (select from removed_item r where r.shard_key = ? and r.id = a.id and (r.any_time or r.t = mail_time(a.millis)) offset 0)
