update import set trash_due = false where shard_key = ? and trash_due
