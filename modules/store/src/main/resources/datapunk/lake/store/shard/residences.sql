select shard_key, (extract(epoch from created) * 1000000)::bigint as created, coalesce(fence, 'none') as fence, epoch,
       move_epoch, move_shard, deleted is not null as deleted, name is null as purged
from account
where shard_key <> 1
  and case $1::text when 'LISTED' then shard_key = any ($2::int[])
                    when 'UNSETTLED' then deleted is null and (fence is not null or move_epoch <> 0)
                    else deleted is null end
order by shard_key
