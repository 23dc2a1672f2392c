-- The messages in quarantine below number $3, with their devices: as many as make about a megabyte.
select *
from (select d.*, j.day, m.id as number, m.message,
             sum(octet_length(m.message)) over (order by m.id desc) - octet_length(m.message) as before
      from rejected_message m
      join journal j on j.shard_key = $1 and j.id = m.journal
      join live_device d on d.shard_key = $1 and d.id = j.device and not d.removed
      where m.shard_key = $1 and m.id < $3 and m.message is not null and d.id = coalesce($2, d.id)
      order by m.id desc
      limit 200) next
where before < 1000000
order by number desc
