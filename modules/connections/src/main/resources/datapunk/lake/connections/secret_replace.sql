update connection set secret = decode(?, 'base64') where shard_key = ? and id = ? and secret = decode(?, 'base64')
