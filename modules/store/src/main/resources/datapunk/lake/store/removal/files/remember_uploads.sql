update removed_item set uploads = array(select distinct unnest(uploads || ?::text[])), keeps_originals = ?
where shard_key = ? and entry = any (?::text[])
