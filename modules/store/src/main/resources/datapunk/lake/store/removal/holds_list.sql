select entry from removal_hold where holder = ? and shard_key = ? order by entry limit ?
