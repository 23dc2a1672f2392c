update connection
set mode = case when ? then 'REMOVED' else 'REMOVING' end, secret = null, user_name = '', certificate = '', folders = '{}',
    revision = revision + 1, due = now(), progress = null, failures = 0, problem_code = null, problem = null,
    counts = '[]', expected_end = null, oauth_client = '', oauth_tenant = ''
where shard_key = ? and id = ?
