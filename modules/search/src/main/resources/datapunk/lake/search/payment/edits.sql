-- The corrections of links, the earliest first. $1 is the owner.
select value from correction where shard_key = $1 and value ->> 'kind' in ('link-payment', 'unlink-payment') order by number
