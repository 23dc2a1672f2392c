insert into tail (shard_key, held, journal, data) values (?, ?, ?, ?) returning id
