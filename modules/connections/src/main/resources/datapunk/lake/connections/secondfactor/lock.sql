-- Unlike "for update", this also fails for an account that is moving.
update second_factor set id = id where shard_key = ?
