select entry, id, mail_millis(t) from removed_item where shard_key = ? and entry = any (?) and not any_time
