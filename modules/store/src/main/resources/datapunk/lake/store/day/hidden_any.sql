select from removed_item where shard_key = %1$d and stream = %2$d and not deleted
union all
select from item where shard_key = %1$d and stream = %2$d and replaced_by is not null
limit 1
