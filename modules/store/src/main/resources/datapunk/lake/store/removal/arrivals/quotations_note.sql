update removed_item set quotations = array(select distinct unnest(quotations || ?::int[]))
where shard_key = ? and stream = ? and id = ? and deleted
