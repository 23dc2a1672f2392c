select * from live_device where key_hash = $1
