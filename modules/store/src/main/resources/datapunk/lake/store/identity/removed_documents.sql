select id, unnest(checksums) as checksum from removed_item where shard_key = ? and copies
