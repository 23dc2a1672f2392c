update account set checklist_dismissed = $2 where shard_key = $1 and deleted is null returning checklist_dismissed
