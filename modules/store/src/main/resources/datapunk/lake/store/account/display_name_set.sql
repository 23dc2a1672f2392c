-- With $3, the name that was read, another name stays.
update account
set display_name = case when $3::text is null or coalesce(display_name, '') = $3 then $2 else display_name end
where shard_key = $1 and deleted is null
returning display_name
