update mail_message m
set thread = n.thread
from (select u.thread, (select ctid from mail_message where shard_key = ? and time = u.time and id = u.id) as address
      from unnest(?::bigint[], ?::uuid[], ?::bigint[]) u(time, id, thread) offset 0) n
where m.ctid = n.address and m.thread <> n.thread
