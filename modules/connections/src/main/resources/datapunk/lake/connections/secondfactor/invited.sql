select shard_key from sign_in_code join second_factor using (shard_key)
where code_hash = ? and invitation and expires > now() and enabled is not null
