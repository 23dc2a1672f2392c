update connection set problem_code = 'secret-needed' where shard_key = ? and id = ? and due < now() - interval '10 minutes'
