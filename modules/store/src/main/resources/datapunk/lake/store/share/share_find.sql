select s.*, s.expires <= now() as expired
from share_link s join account a using (shard_key)
where s.token_hash = $1 and not a.disabled
