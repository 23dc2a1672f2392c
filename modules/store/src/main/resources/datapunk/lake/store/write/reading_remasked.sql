-- A reading that is resumed under other masking rules is outdated whichever rules apply later.
update reading set masking = -1 where shard_key = ? and id = ? and masking <> ? and not complete
