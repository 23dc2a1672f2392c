select display_name, checklist_dismissed from account where shard_key = $1
