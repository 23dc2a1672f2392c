-- The corrections of one request have the time of its transaction.
select other.id
from correction given
join correction other on other.shard_key = given.shard_key and other.made = given.made
where given.shard_key = ? and given.id = ?
