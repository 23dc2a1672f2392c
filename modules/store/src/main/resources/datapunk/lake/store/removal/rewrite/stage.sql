update upload_rewrite w set staged = w.staged || f.staged
from unnest(?::text[], ?::text[]) f(key, staged)
where w.shard_key = ? and w.key = f.key
