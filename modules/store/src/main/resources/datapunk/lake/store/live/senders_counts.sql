select live, count(*) from device where shard_key = ? and live is not null group by live
