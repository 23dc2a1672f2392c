-- When the oldest import or the oldest device that has sent something was added, in any account; no row without data.
select min(added) from (
    select started as added from import where status = 'done' and not sample
    union all
    select d.created from live_device d
    where exists (select from journal j where j.shard_key = d.shard_key and j.device = d.id)
) sources
having count(*) > 0
